package io.gossip.sim.experiment;

import io.gossip.NodeAddress;
import io.gossip.spi.Lane;
import io.gossip.spi.PacketHandler;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;

/** Finds written values in packets by how they begin, and counts how often they come by. */
final class CopyCounter implements PacketHandler {
    /** Nothing of the protocol looks like that. */
    private static final String MARK = "#%07d";

    private long mark;
    private long count;

    /**
     * Counts another value from now on.
     *
     * @param number of the value, 0 to 9,999,999
     * @return how the value must begin
     */
    String begin(final int number) {
        final String text = String.format(MARK, number);
        mark = ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII)).getLong();
        count = 0;
        return text;
    }

    long count() {
        return count;
    }

    @Override
    public void onPacket(
            final Lane lane, final NodeAddress source, final DirectBuffer buffer, final int offset, final int length) {
        final int end = offset + length - Long.BYTES;
        for (int i = offset; i <= end; i++) {
            if (buffer.getLong(i, ByteOrder.BIG_ENDIAN) == mark) {
                count++;
            }
        }
    }
}

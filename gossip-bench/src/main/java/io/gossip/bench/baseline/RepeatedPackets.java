package io.gossip.bench.baseline;

import io.gossip.bench.workload.PacketQueue;
import java.util.zip.CRC32C;

/**
 * The baseline of a sender, which reads the same records repeatedly and writes into one reused packet buffer. Cycles through a few
 * packets until it has processed a given number of bytes. Not thread-safe.
 */
public final class RepeatedPackets {
    private final PacketQueue packets;
    private final long totalLength;
    private final byte[] from;
    private final byte[] to = new byte[PacketQueue.PACKET_LENGTH];
    private final CRC32C checksum = new CRC32C();

    /**
     * Copies the content of the packets.
     *
     * @param packets at least one packet; the queue must not change afterwards
     * @param totalLength the bytes that each call processes, rounded up to a whole packet
     */
    public RepeatedPackets(final PacketQueue packets, final long totalLength) {
        this.packets = packets;
        this.totalLength = totalLength;
        from = new byte[packets.capacity()];
        packets.copyTo(from);
    }

    /** Copies each packet into the same buffer, and returns the number of bytes copied. */
    public long copy() {
        long done = 0;
        for (int i = 0; done < totalLength; i = next(i)) {
            System.arraycopy(from, packets.offset(i), to, 0, packets.length(i));
            done += packets.length(i);
        }
        return done;
    }

    /** Computes the checksum of each packet, and returns their sum. */
    public long checksum() {
        long sum = 0;
        long done = 0;
        for (int i = 0; done < totalLength; i = next(i)) {
            checksum.reset();
            checksum.update(from, packets.offset(i), packets.length(i));
            sum += checksum.getValue();
            done += packets.length(i);
        }
        return sum;
    }

    private int next(final int packet) {
        return packet + 1 == packets.count() ? 0 : packet + 1;
    }
}

package io.gossip.bench.ping;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.spi.NioBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Test;

class PingPongTest {
    private static final long RATE = 1_234;

    @Test
    void shouldIgnoreTheRateOfAnEarlierRequestWhenItsReplyIsLate() {
        final PingResult result = new PingPong(new LateReplies()).run(new PingTimes(0, 0, 0));
        assertEquals(RATE, result.packetsPerSecond());
    }

    /** Delivers the previous reply once more before each reply. The rate is 0 until the measured stream has begun. */
    private static final class LateReplies extends InMemoryEnd {
        private final Queue<DirectBuffer> replies = new ArrayDeque<>();
        private DirectBuffer previous;
        private long rate;

        @Override
        public boolean trySend(final DirectBuffer buffer, final int offset, final int length) {
            final int kind = buffer.getInt(offset + Packets.KIND_OFFSET);
            if (kind == Packets.FLOOD) {
                rate = RATE;
            } else if (kind != Packets.WARM_UP) {
                final MutableDirectBuffer reply = NioBuffer.allocate(length);
                reply.putBytes(0, buffer, offset, length);
                reply.putLong(Packets.RATE_OFFSET, rate);
                if (previous != null) {
                    replies.add(previous);
                }
                replies.add(reply);
                previous = reply;
            }
            return true;
        }

        @Override
        public int poll(final Handler handler) {
            if (replies.isEmpty()) {
                return 0;
            }
            handler.onPacket(replies.remove(), 0, Packets.LENGTH);
            return 1;
        }
    }
}

package io.gossip.transport.aeron.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HeartbeatFilterTest {
    /** Aeron's interval between heartbeats. */
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final HeartbeatFilter filter = new HeartbeatFilter();
    private long nowNs;

    private static ByteBuffer frame(final int sessionId, final int length, final int flags) {
        final ByteBuffer frame = ByteBuffer.allocateDirect(DataHeaderFlyweight.HEADER_LENGTH);
        new DataHeaderFlyweight(frame)
                .sessionId(sessionId)
                .streamId(1)
                .headerType(HeaderFlyweight.HDR_TYPE_DATA)
                .flags((short) flags)
                .frameLength(length);
        return frame;
    }

    /** Returns one character per heartbeat: a plus if it is sent, a dot if it is dropped. */
    private String heartbeats(final int sessionId, final int count) {
        final StringBuilder sent = new StringBuilder();
        for (int i = 0; i < count; i++) {
            nowNs += TICK_NS;
            sent.append(
                    filter.shouldSend(frame(sessionId, 0, DataHeaderFlyweight.BEGIN_AND_END_FLAGS), nowNs) ? '+' : '.');
        }
        return sent.toString();
    }

    @Test
    void shouldSendTheFirstHeartbeatsAfterDataAndThenEveryThird() {
        assertEquals("++..+..+.", heartbeats(1, 9));
        assertTrue(filter.shouldSend(frame(1, 64, DataHeaderFlyweight.BEGIN_AND_END_FLAGS), nowNs));
        assertEquals("++..+", heartbeats(1, 5));
    }

    @Test
    void shouldNeverDropTheEndOfAStreamOrTheHeartbeatOfAnotherPublication() {
        assertEquals("++.", heartbeats(1, 3));
        assertTrue(filter.shouldSend(frame(1, 0, DataHeaderFlyweight.BEGIN_END_AND_EOS_FLAGS), nowNs));
        assertEquals("++.", heartbeats(2, 3));
    }
}

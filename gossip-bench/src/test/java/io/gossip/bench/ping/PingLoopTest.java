package io.gossip.bench.ping;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PingLoopTest {
    private static final long NEVER = Long.MAX_VALUE;

    private long clockReads;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldFailWhenAPacketIsLostOrNeverAccepted(final boolean isAccepting) {
        try (PingLoop loop = loop(isAccepting, NEVER)) {
            assertEquals(
                    "a packet did not arrive in time, timeoutSeconds=60 sent=" + (isAccepting ? 1 : 0) + " received=0",
                    assertThrows(IllegalStateException.class, loop::exchange).getMessage());
        }
    }

    @Test
    void shouldNotReadTheClockWhenPacketsArriveSoon() {
        try (PingLoop loop = loop(true, 10)) {
            for (int i = 1; i <= 1_000; i++) {
                assertEquals(i, loop.exchange());
            }
        }
        assertEquals(0, clockReads);
    }

    @Test
    void shouldGiveEachPacketItsOwnDeadline() {
        try (PingLoop loop = loop(true, 10_000)) {
            for (int i = 1; i <= 20; i++) {
                assertEquals(i, loop.exchange());
            }
        }
        assertTrue(clockReads > 60);
    }

    /** Returns a loop whose clock advances by one second with each read. */
    private PingLoop loop(final boolean isAccepting, final long pollsPerPacket) {
        return new PingLoop(
                new ScriptedEnd(isAccepting, NEVER),
                new ScriptedEnd(isAccepting, pollsPerPacket),
                () -> TimeUnit.SECONDS.toNanos(++clockReads));
    }

    private static final class ScriptedEnd extends InMemoryEnd {
        private final boolean isAccepting;
        private final long pollsPerPacket;
        private long polls;

        ScriptedEnd(final boolean isAccepting, final long pollsPerPacket) {
            this.isAccepting = isAccepting;
            this.pollsPerPacket = pollsPerPacket;
        }

        @Override
        public boolean trySend(final DirectBuffer buffer, final int offset, final int length) {
            return isAccepting;
        }

        @Override
        public int poll(final Handler handler) {
            if (++polls % pollsPerPacket != 0) {
                return 0;
            }
            handler.onPacket(null, 0, 0);
            return 1;
        }
    }
}

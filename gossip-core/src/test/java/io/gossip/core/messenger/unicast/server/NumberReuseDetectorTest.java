package io.gossip.core.messenger.unicast.server;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.messenger.unicast.channel.SequenceNumbers;
import io.gossip.core.wire.Letter;
import org.junit.jupiter.api.Test;

class NumberReuseDetectorTest {
    private final NumberReuseDetector detector = new NumberReuseDetector();

    private boolean isReused(final int session, final long number) {
        return detector.isReused(new Letter.Way(number, 1, 2, 3, session, 0));
    }

    @Test
    void shouldKeepRefusingANumberAfterItsSessionHasBegun() {
        assertFalse(isReused(0, 100));
        assertTrue(isReused(7, 50));
        assertFalse(isReused(7, 200));
        assertTrue(isReused(7, 50));
        assertFalse(isReused(7, 101));
    }

    @Test
    void shouldNotLetReplaysDisplaceASession() {
        assertFalse(isReused(1, 100));
        for (int session = 2; session < 100; session++) {
            assertTrue(isReused(session, session));
        }
        assertFalse(isReused(1, 100));
    }

    @Test
    void shouldLeaveNumbersForANewSessionAfterAForgedOne() {
        assertFalse(isReused(1, Long.MAX_VALUE));
        assertFalse(isReused(2, SequenceNumbers.MAX_SKIP_TARGET + 1));
    }
}

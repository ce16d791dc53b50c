package io.gossip.transport.aeron.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RetransmitBackoffTest {
    private static final int SESSION = 7;
    private static final int MTU = 1_216;
    private static final int GAP_END = 600 * MTU;

    private final RetransmitBackoff backoff = new RetransmitBackoff();

    @BeforeEach
    void addSession() {
        backoff.add(SESSION);
    }

    private int onNak(final int termId, final int offset, final long nowMs) {
        return backoff.lengthToRetransmit(
                SESSION, termId, offset, GAP_END - offset, TimeUnit.MILLISECONDS.toNanos(nowMs));
    }

    @Test
    void shouldAnswerEachNakOfAnOrdinaryPublicationUntilItsGapIsOld() {
        assertEquals(GAP_END, onNak(1, 0, 0));
        assertEquals(GAP_END - MTU, onNak(1, MTU, 10));
        assertEquals(GAP_END - MTU, onNak(1, MTU, 410));
        assertEquals(0, onNak(1, MTU, 600));
    }

    @Test
    void shouldResendEachFrameOfAWideGapOnceWhileFramesArrive() {
        backoff.onWide(SESSION, MTU);
        int resentFrames = 0;
        for (int frame = 0; frame < GAP_END / MTU; frame++) {
            resentFrames += onNak(1, frame * MTU, 10L * frame) / MTU;
            assertTrue(resentFrames > frame, "the repair has stopped");
        }
        assertEquals(GAP_END / MTU, resentFrames);
    }

    @Test
    void shouldFollowALostBurstWithAShorterOneAndNotDelayTheNextTerm() {
        backoff.onWide(SESSION, MTU);
        assertEquals(32 << 10, onNak(1, 0, 0));
        assertEquals(0, onNak(1, MTU, 50));
        assertEquals(0, onNak(1, MTU, 249));
        assertEquals(24 << 10, onNak(1, MTU, 250));
        assertTrue(onNak(2, 0, 251) > 0);
    }
}

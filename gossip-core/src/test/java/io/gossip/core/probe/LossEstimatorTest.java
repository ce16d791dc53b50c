package io.gossip.core.probe;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class LossEstimatorTest {
    private final LossEstimator loss = new LossEstimator();

    @Test
    void shouldBeSevereWhenMostRecentProbesAndChecksLostAPing() {
        loss.onProbeAnswered(true);
        for (int i = 0; i < 8; i++) {
            assertFalse(loss.isSevere());
            loss.onCheckAnswered(true);
        }
        assertTrue(loss.isSevere());
        assertFalse(loss.isLossy(), "only one probe has lost a ping");
    }

    @Test
    void shouldStayLossyWhenABurstOfChecksSucceeds() {
        loss.onProbeAnswered(true);
        loss.onProbeAnswered(true);
        for (int i = 0; i < 100; i++) {
            loss.onCheckAnswered(false);
        }
        assertTrue(loss.isLossy());
    }
}

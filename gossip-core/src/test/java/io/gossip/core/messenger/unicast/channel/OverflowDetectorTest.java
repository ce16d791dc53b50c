package io.gossip.core.messenger.unicast.channel;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.MessageLimits;
import io.gossip.core.finding.Findings;
import io.gossip.core.fixture.Parts;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OverflowDetectorTest {
    private static final long EMPTY_QUEUE_NS = 1_000_000;
    private static final long FULL_QUEUE_NS = 50_000_000;
    private static final int LETTER_LENGTH = 1_000;

    private final Parts parts = new Parts().withMembers(1);
    private final UnicastContext context = new UnicastContext(
            parts.context(), MessageLimits.defaults(), new Findings(), (member, lane, sequence) -> 0, 1_000_000_000);
    private final LossTimeout roundTrips =
            new LossTimeout(context, parts.member(1).hash());
    private final OverflowDetector detector = new OverflowDetector(roundTrips);

    private void measure(final long roundTripNs) {
        for (int i = 0; i < 20; i++) {
            roundTrips.add(roundTripNs, true);
        }
    }

    private void send(final int letters, final int lossInterval) {
        for (int i = 1; i <= letters; i++) {
            detector.onSent(LETTER_LENGTH);
            if (i % lossInterval == 0) {
                detector.onLost(LETTER_LENGTH);
            }
        }
    }

    @BeforeEach
    void fillQueue() {
        measure(EMPTY_QUEUE_NS);
        measure(FULL_QUEUE_NS);
    }

    @Test
    void shouldTolerateTheFirstFewLossesOfANewChannel() {
        send(8, 1);
        assertFalse(detector.isOverflowing());
        send(8, 1);
        assertTrue(detector.isOverflowing());
    }

    @Test
    void shouldEndAnOverflowAtALowerLossRateThanItBegins() {
        send(3_000, 5);
        assertFalse(detector.isOverflowing());
        send(3_000, 3);
        assertTrue(detector.isOverflowing());
        send(3_000, 5);
        assertTrue(detector.isOverflowing());
        send(3_000, 10);
        assertFalse(detector.isOverflowing());
    }

    @Test
    void shouldIgnoreLossesWithoutADelay() {
        measure(EMPTY_QUEUE_NS);
        send(3_000, 2);
        measure(FULL_QUEUE_NS);
        assertFalse(detector.isOverflowing());
    }

    @Test
    void shouldEndAnOverflowWhenTheQueueHasDrained() {
        send(3_000, 2);
        measure(EMPTY_QUEUE_NS);
        assertFalse(detector.isOverflowing());
    }
}

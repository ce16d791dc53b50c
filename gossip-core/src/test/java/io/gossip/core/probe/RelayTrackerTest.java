package io.gossip.core.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.fixture.Heard;
import io.gossip.core.fixture.Packets;
import org.junit.jupiter.api.Test;

/** The search for a relay to a member that does not answer. */
class RelayTrackerTest extends FailureDetectorCase {
    private final RelayTracker relays = detector.relays();

    /** Returns the time that the next candidate is given for the answer. */
    private long searchBudgetUs() {
        relays.onSilent(suspect, 0);
        relays.run(relays.deadlineNs());
        return Packets.all(parts.transport.take(), Heard.PingRequest.class)
                .get(0)
                .budgetUs();
    }

    @Test
    void shouldAcceptASlowRelayOnlyAfterThreeRefutations() {
        suspect.link().onRefuted(0);
        suspect.link().onRefuted(0);
        final long usualUs = searchBudgetUs();

        suspect.link().onRefuted(0);

        assertEquals(4 * usualUs, searchBudgetUs());
    }
}

package io.gossip.core.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gossip.core.fixture.Cluster;
import java.util.List;
import org.junit.jupiter.api.Test;

/** All other members are remote, and one of them is suspected. */
class RemoteReachabilityTest extends FailureDetectorCase {
    private final RemoteReachability reachability = detector.reachability();

    private void runRound() {
        parts.outbox.at(reachability.deadlineNs());
        reachability.run(reachability.deadlineNs());
    }

    @Test
    void shouldPingAtOnceAndThenWaitWhenAQueueDelaysTheAnswers() {
        parts.table.peers().forEach(FailureDetectorCase::putFarAway);
        for (; nowMs < 2_000; nowMs += 20) {
            parts.outbox
                    .flow()
                    .onPingAck(parts.member(1 + (int) nowMs / 20 % 99).link(), 1_000 * Cluster.MS, nowNs());
        }
        accuse(suspect);
        reachability.onAccused(suspect);

        runRound();
        assertFalse(parts.transport.take().isEmpty());

        runRound();
        assertEquals(List.of(), parts.transport.take());
    }
}

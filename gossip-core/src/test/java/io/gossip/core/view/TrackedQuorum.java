package io.gossip.core.view;

import io.gossip.Incarnation;
import io.gossip.MembershipMode;
import io.gossip.NodeConfig;
import io.gossip.QuorumStatus;
import io.gossip.StateEvent;
import io.gossip.core.finding.Findings;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Parts;
import io.gossip.core.probe.Pinger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The tracker of an online node whose quorum provider returns what the test says. */
final class TrackedQuorum {
    static final long TIMEOUT_NS = 60 * Cluster.MS;

    final QuorumTracker tracker;
    final List<String> changes = new ArrayList<>();
    boolean holds;

    TrackedQuorum() {
        final NodeConfig config = NodeConfig.builder(Cluster.id(0))
                .membershipMode(MembershipMode.OPEN)
                .intervals(Cluster.intervals().withQuorumTimeout(Duration.ofNanos(TIMEOUT_NS)))
                .quorumProvider(membership -> new QuorumStatus(holds, 1, 1, holds ? 1 : 0, Map.of()))
                .build();
        final Parts parts = new Parts();
        final Snapshots snapshots = new Snapshots(config, Cluster.address(0), Incarnation.NONE, () -> 0);
        tracker = new QuorumTracker(
                config,
                snapshots,
                parts.store,
                new Findings(),
                parts.random,
                (before, after) -> changes.add(before + "->" + after));
        tracker.goOnline(
                parts.probeParts(),
                parts.detector().pinger(),
                new Pinger(parts.probeParts(), Cluster.MS),
                parts.detector().verifier().refutations(),
                (packet, member) -> {},
                verdict -> {},
                0);
    }

    void apply(final StateEvent event, final boolean inQuorum, final long nowNs) {
        holds = inQuorum;
        tracker.apply(event, nowNs);
    }
}

package io.gossip.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipStore;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeInfo;
import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.network.NetworkFaults;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An owner purges tombstones early, which the first three releases never do, while nodes of a release hold and relay its record. */
@Tag("long")
class ReleasedChurnTest {
    private static final NodeId OWNER = NodeId.of("owner");
    private static final String JOB = "job";
    private static final int LIVE_JOBS = 100;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final List<GossipStore> peers = new ArrayList<>();
    private final int[] newestSeen = new int[4];
    private int jobs;

    @ParameterizedTest
    @MethodSource(Release.SWEEP)
    void shouldReviveNoKeyAndConvergeWhenPeersMissPurgedTombstones(final Release release) throws IOException {
        final ReleasedCore released = ReleasedCore.of(ReleasedBuild.findOrSkip(release));
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes("owner", "near", "far")
                .seed(1)
                .link(LinkModel.lan().withLoss(0.05))
                .start();
        final VirtualNode owner = cluster.node("owner");
        peers.add(cluster.node("near").store());
        peers.add(cluster.node("far").store());
        for (int i = 0; i < 2; i++) {
            final VirtualMember member = released.newMember();
            member.join(cluster, "old" + i, "10.9.9." + i + ":7946");
            peers.add(member.store());
        }
        cluster.await(
                "all see all",
                () -> peers.stream().allMatch(peer -> peer.view().quorum().up() == 5),
                TIMEOUT);

        // Each outage lasts for 1,500 deletions, and the record has room for 924 tombstones.
        final NetworkFaults faults = cluster.network().faults();
        final NodeAddress old = NodeAddress.parse("10.9.9.1:7946");
        final NodeAddress far = cluster.node("far").address();
        runJobs(cluster, 1_500);
        faults.partition(Set.of(old));
        runJobs(cluster, 1_500);
        faults.heal();
        runJobs(cluster, 1_500);
        faults.partition(Set.of(far));
        runJobs(cluster, 1_500);
        faults.heal();
        // From now on only nodes of the release can supply the one that was away.
        faults.cut(owner.address(), far);
        faults.cut(cluster.node("near").address(), far);
        runJobs(cluster, 1_500);

        final NodeInfo record = owner.store().localNodeInfo(OWNER);
        assertTrue(record.purgeFloor() > 0, "the owner purged early");
        cluster.await("peers converge", () -> peers.stream().allMatch(peer -> hasEntries(peer, record)), TIMEOUT);
    }

    private static boolean hasEntries(final GossipStore peer, final NodeInfo record) {
        final NodeInfo copy = peer.localState().get(OWNER);
        return copy != null && copy.entries().equals(record.entries());
    }

    /** Each batch starts one job and ends another, so the newest job of a version determines all others. */
    private void runJobs(final VirtualCluster cluster, final int count) {
        for (int i = 0; i < count; i++) {
            final int number = jobs++;
            cluster.node("owner")
                    .store()
                    .updateSelf(batch -> batch.put(StoreKey.int64(JOB + number), 1L)
                            .remove(StoreKey.int64(JOB + (number - LIVE_JOBS))));
            if (i % 50 == 0) {
                cluster.run(Duration.ofMillis(50));
                IntStream.range(0, peers.size()).forEach(this::assertShowsOneVersion);
            }
        }
    }

    private void assertShowsOneVersion(final int peer) {
        final TreeSet<Integer> live = new TreeSet<>();
        for (final Map.Entry<String, NodeInfo.Entry> entry :
                peers.get(peer).localNodeInfo(OWNER).entries().entrySet()) {
            if (entry.getKey().startsWith(JOB) && !entry.getValue().isTombstone()) {
                live.add(Integer.valueOf(entry.getKey().substring(JOB.length())));
            }
        }
        final int end = live.isEmpty() ? 0 : live.last() + 1;
        assertEquals(IntStream.range(Math.max(0, end - LIVE_JOBS), end).boxed().collect(Collectors.toSet()), live);
        assertTrue(end >= newestSeen[peer], "a peer went back to an earlier version");
        newestSeen[peer] = end;
    }
}

package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipEvent;
import io.gossip.GossipStore;
import io.gossip.NodeId;
import io.gossip.NodeInfo;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An owner writes a key for each job and deletes it later, faster than tombstones age, so it purges them early. */
@Tag("long")
class KeyChurnSimulation {
    private static final NodeId OWNER = NodeId.of("owner");
    private static final int LIVE_JOBS = 100;
    private static final Duration STEP = Duration.ofMillis(50);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private VirtualCluster cluster;
    private int jobs;

    private void start(final StoreLimits limits, final double loss) {
        cluster = VirtualCluster.builder()
                .nodes("owner", "near", "away")
                .seed(1)
                .storeLimits(limits)
                .link(LinkModel.lan().withLoss(loss))
                .start();
        cluster.await("all see all", cluster.views()::allSeeTheLive, TIMEOUT);
    }

    private static StoreKey<Long> job(final int number) {
        return StoreKey.int64("job" + number);
    }

    private GossipStore store(final String id) {
        return cluster.node(id).store();
    }

    /** Each batch starts one job and ends another, so every version shows the same number of jobs. */
    private void runJobs(final int count) {
        for (int i = 0; i < count; i++) {
            final int number = jobs++;
            store("owner").updateSelf(batch -> batch.put(job(number), 1L).remove(job(number - LIVE_JOBS)));
        }
        cluster.run(STEP);
    }

    private Set<String> jobsSeenBy(final String id) {
        final NodeInfo record = store(id).localState().get(OWNER);
        return record.entries().entrySet().stream()
                .filter(entry ->
                        entry.getKey().startsWith("job") && !entry.getValue().isTombstone())
                .map(entry -> entry.getKey())
                .collect(Collectors.toSet());
    }

    @Test
    void shouldConvergeWithoutRevivingAKeyWhenAPeerMissesPurgedTombstones() {
        start(StoreLimits.defaults(), 0.05);
        final Set<String> reported = new HashSet<>();
        final Set<String> watched =
                IntStream.range(0, 4_000).mapToObj(i -> job(i).name()).collect(Collectors.toSet());
        cluster.node("away").gossiper().subscribe(event -> apply(event, reported), watched);
        for (int step = 0; step < 100; step++) {
            if (step == 20) {
                cluster.partition("away");
            } else if (step == 50) {
                cluster.heal();
            }
            runJobs(40);
            assertTrue(
                    jobsSeenBy("near").size() <= LIVE_JOBS && jobsSeenBy("away").size() <= LIVE_JOBS);
            assertEquals(jobsSeenBy("away"), reported, "the listener knows what readers see");
        }
        final Set<String> live = jobsSeenBy("owner");
        assertEquals(LIVE_JOBS, live.size());
        cluster.await("peers converge", () -> live.equals(jobsSeenBy("near")) && live.equals(reported), TIMEOUT);
    }

    private static void apply(final GossipEvent event, final Set<String> reported) {
        if (event instanceof GossipEvent.KeysChanged change) {
            reported.addAll(change.values().keySet());
            reported.removeAll(change.removed());
        }
    }

    /** The record is too large for one message, and the owner purges all the time. */
    @Test
    void shouldReloadALargeRecordWhenTheOwnerKeepsDeleting() {
        start(StoreLimits.defaults().withMaxKeysPerOwner(16_384), 0);
        for (int i = 0; i < 10_000; i++) {
            store("owner").updateSelf(StoreKey.bytes("partition" + i), new byte[220]);
        }
        runJobs(8_000);
        cluster.crash("away");
        // An unlimited link would deliver the record before the owner's next purge.
        cluster.bandwidth("away", Bandwidth.ofKilobits(4_000));
        cluster.restart("away");
        final long floorBefore = store("owner").localNodeInfo(OWNER).purgeFloor();
        for (int step = 0; store("away").value(OWNER, job(jobs - 1)).isEmpty(); step++) {
            assertTrue(step < 2 * TIMEOUT.dividedBy(STEP), "the peer has not caught up");
            runJobs(10);
        }
        assertTrue(store("owner").localNodeInfo(OWNER).purgeFloor() > floorBefore, "the owner purged meanwhile");
        assertEquals(
                store("owner").localNodeInfo(OWNER).entries(),
                store("away").localNodeInfo(OWNER).entries());
    }
}

package io.gossip.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipStore;
import io.gossip.NodeAddress;
import io.gossip.StoreKey;
import io.gossip.it.LongTests;
import io.gossip.sim.Regions;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LatencyShape;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.network.SharedLink;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Half of the members are of a release that floods a link once it was full, in three regions, 80 ms apart. Members of release 2 do not
 * back off, so the flood ends only when the queue happens to drain. That usually takes about 30 s, but over 50 s for three seeds in ten.
 * The manual therefore promises no time. Each flood must end without a loss of data, and only the median has a tight limit.
 */
@Tag("long")
class ReleasedRegionsTest {
    private static final StoreKey<String> KEY = StoreKey.utf8("key");
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final int REGIONS = 3;
    private static final int RELEASED = 15;
    private static final int NODES = 30;
    private static final Bandwidth NARROW = Bandwidth.ofKilobits(512);

    private static final int WINDOW_SECONDS = 10;
    private static final int MEDIAN_FLOOD_SECONDS = 50;
    /** A flood that lasts this long is taken to be permanent. */
    private static final int ENDLESS_SECONDS = 300;

    private VirtualCluster cluster;
    private final List<GossipStore> stores = new ArrayList<>();
    private final List<Set<NodeAddress>> regions = new ArrayList<>();
    private final List<SharedLink> links = new ArrayList<>();

    private void start(final ReleasedCore released, final long seed) {
        stores.clear();
        regions.clear();
        links.clear();
        cluster = VirtualCluster.builder()
                .nodes(Regions.ids(NODES - RELEASED, REGIONS))
                .seed(seed)
                .start();
        cluster.nodes().forEach(node -> stores.add(node.store()));
        for (int i = 0; i < REGIONS; i++) {
            regions.add(new HashSet<>());
        }
        int place = 0;
        for (final VirtualNode node : cluster.nodes()) {
            regions.get(place++ % REGIONS).add(node.address());
        }
        for (int i = 0; i < RELEASED; i++) {
            final VirtualMember member = released.newMember();
            final NodeAddress address = new NodeAddress("10.9.9." + i, VirtualCluster.PORT);
            member.join(cluster, "r" + i % REGIONS + "/old" + i, address.toString());
            regions.get(i % REGIONS).add(address);
            stores.add(member.store());
        }
        final LinkModel ocean = LinkModel.of(Duration.ofMillis(40), Duration.ofMillis(48), LatencyShape.UNIFORM);
        for (final Set<NodeAddress> region : regions) {
            for (final Set<NodeAddress> other : regions) {
                if (!region.equals(other)) {
                    final SharedLink link = cluster.network().faults().share(region, other);
                    link.link(ocean);
                    links.add(link);
                }
            }
        }
        cluster.await(
                "all see all",
                () -> stores.stream().allMatch(store -> store.view().quorum().up() == NODES),
                LIMIT);
        cluster.run(Duration.ofSeconds(30));
    }

    private void carry(final Bandwidth bandwidth) {
        // To and from the last region.
        for (final int link : new int[] {1, 3, 4, 5}) {
            links.get(link).bandwidth(bandwidth);
        }
    }

    private double kilobytesAcross() {
        final long before = links.stream().mapToLong(SharedLink::bytes).sum();
        cluster.run(Duration.ofSeconds(WINDOW_SECONDS));
        return (links.stream().mapToLong(SharedLink::bytes).sum() - before) / 1e3 / WINDOW_SECONDS;
    }

    @Test
    void shouldEndTheFloodAndLoseNoData() throws IOException {
        final int[] seconds = new int[Integer.getInteger("seeds", LongTests.areFull() ? 7 : 3)];
        try (ReleasedCore released = ReleasedCore.of(ReleasedBuild.findOrSkip(Release.SECOND))) {
            for (int seed = 0; seed < seconds.length; seed++) {
                start(released, seed);
                seconds[seed] = floodAndRecover(seed);
            }
        }
        final String bySeed = "seconds of flood by seed: " + Arrays.toString(seconds);
        System.out.println(bySeed);
        Arrays.sort(seconds);
        assertTrue(seconds[seconds.length / 2] <= MEDIAN_FLOOD_SECONDS, bySeed);
    }

    /** Returns the seconds from the end of the congestion to the end of the last flooded window. Observes for at least a minute. */
    private int floodAndRecover(final long seed) {
        carry(NARROW);
        final double before = kilobytesAcross();
        carry(NARROW.filled());
        stores.forEach(store -> store.updateSelf(KEY, "written by " + store.nodeId()));
        cluster.run(Duration.ofSeconds(10));
        carry(NARROW);
        int flooded = 0;
        int elapsed = 0;
        while (elapsed < LIMIT.toSeconds() || flooded == elapsed) {
            assertTrue(flooded < ENDLESS_SECONDS, "the flood has not ended, seed=" + seed);
            elapsed += WINDOW_SECONDS;
            if (kilobytesAcross() >= 2 * before) {
                flooded = elapsed;
            }
        }
        for (final GossipStore writer : stores) {
            for (final GossipStore store : stores) {
                assertEquals(
                        Optional.of("written by " + writer.nodeId()),
                        store.value(writer.nodeId(), KEY),
                        "seed=" + seed);
            }
        }
        return flooded;
    }
}

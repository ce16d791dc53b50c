package io.gossip.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipStore;
import io.gossip.NodeAddress;
import io.gossip.StoreKey;
import io.gossip.sim.Regions;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LatencyShape;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.network.SharedLink;
import io.gossip.sim.swarm.KnownFailures;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Half of the members are of a release that floods a link once it was full, in three regions, 80 ms apart. The test allows the flood 50 s. It
 * runs consecutive seeds, and lists those that fail.
 */
@Tag("long")
class ReleasedRegionsTest {
    private static final StoreKey<String> KEY = StoreKey.utf8("key");
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final int REGIONS = 3;
    private static final int RELEASED = 15;
    private static final int NODES = 30;
    private static final Bandwidth NARROW = Bandwidth.ofKilobits(512);

    private static final KnownFailures KNOWN_FAILURES = KnownFailures.none()
            .with(
                    4,
                    "the flood has not ended",
                    "members of release 2 do not back off, so their own traffic can keep the link full");

    private VirtualCluster cluster;
    private final List<GossipStore> stores = new ArrayList<>();
    private final List<Set<NodeAddress>> regions = new ArrayList<>();
    private final List<SharedLink> links = new ArrayList<>();

    private void start(final ReleasedCore released, final long seed) {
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
                if (region != other) {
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

    private double kilobytesAcross(final int seconds) {
        final long before = links.stream().mapToLong(SharedLink::bytes).sum();
        cluster.run(Duration.ofSeconds(seconds));
        return (links.stream().mapToLong(SharedLink::bytes).sum() - before) / 1e3 / seconds;
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 2, 3, 4})
    void shouldEndTheFloodAndLoseNoData(final long seed) throws IOException {
        start(ReleasedCore.of(ReleasedBuild.findOrSkip(Release.SECOND)), seed);
        KNOWN_FAILURES.check(seed, same -> floodAndRecover());
    }

    private void floodAndRecover() {
        carry(NARROW);
        final double before = kilobytesAcross(10);
        carry(NARROW.filled());
        stores.forEach(store -> store.updateSelf(KEY, "written by " + store.nodeId()));
        final double full = kilobytesAcross(10);
        carry(NARROW);
        final StringBuilder out = new StringBuilder();
        double after = 0;
        for (int i = 0; i < 6; i++) {
            after = kilobytesAcross(10);
            out.append(String.format(Locale.ROOT, " %.1f", after));
        }
        System.out.println(
                String.format(Locale.ROOT, "kB/s across regions: %.1f, full %.1f, then%s", before, full, out));
        for (final GossipStore writer : stores) {
            for (final GossipStore store : stores) {
                assertEquals(Optional.of("written by " + writer.nodeId()), store.value(writer.nodeId(), KEY));
            }
        }
        assertTrue(after < 2 * before, "the flood has not ended, before=" + before + " after=" + after);
    }
}

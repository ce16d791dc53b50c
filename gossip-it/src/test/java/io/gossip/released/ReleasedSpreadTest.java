package io.gossip.released;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipStore;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Writes in a cluster of which a part is still of a release; the first knows no ranges. */
@Tag("long")
class ReleasedSpreadTest {
    private static final StoreKey<String> KEY = StoreKey.utf8("key");
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final int NODES = 100;
    private static final int RELEASED = 50;
    private static final int WRITES = 20;

    private long copies;

    /** @return how often each node gets a write on average, until the cluster is at rest */
    private double copies(final ReleasedCore released) {
        final VirtualCluster cluster =
                VirtualCluster.builder().nodes(NODES - RELEASED).seed(3).start();
        final List<GossipStore> stores =
                new ArrayList<>(cluster.nodes().stream().map(VirtualNode::store).toList());
        for (int i = 0; i < RELEASED; i++) {
            final VirtualMember member = released.newMember();
            member.join(cluster, "old" + i, "10.9.9." + i + ":7946");
            stores.add(member.store());
        }
        cluster.await(
                "all see all",
                () -> stores.stream().allMatch(store -> store.view().quorum().up() == NODES),
                LIMIT);
        cluster.run(Duration.ofSeconds(5));
        copies = 0;
        for (int i = 0; i < WRITES; i++) {
            write(cluster, stores, i);
        }
        return (double) copies / WRITES / (NODES - 1);
    }

    private void write(final VirtualCluster cluster, final List<GossipStore> stores, final int number) {
        final GossipStore writer = stores.get(number * (NODES - 1) / (WRITES - 1));
        final NodeId id = writer.nodeId();
        final String mark = String.format(Locale.ROOT, "#%07d", number);
        final long bytes =
                ByteBuffer.wrap(mark.getBytes(StandardCharsets.US_ASCII)).getLong();
        cluster.network().tap((lane, source, buffer, offset, length) -> {
            for (int i = offset; i <= offset + length - Long.BYTES; i++) {
                copies += buffer.getLong(i, ByteOrder.BIG_ENDIAN) == bytes ? 1 : 0;
            }
        });
        final String value = mark + "x".repeat(56);
        writer.updateSelf(KEY, value);
        cluster.await(
                value + " is everywhere",
                () -> stores.stream().allMatch(store -> store.value(id, KEY).equals(Optional.of(value))),
                LIMIT);
        cluster.run(Duration.ofSeconds(2));
    }

    /** How often each gets a write where all but one are of the release, measured in the same way. */
    private static double copiesAmong(final Release release) {
        return release == Release.FIRST ? 9.05 : 1;
    }

    @ParameterizedTest
    @MethodSource(Release.SWEEP)
    void shouldSendNoMoreCopiesThanNodesOfTheReleaseDoAmongThemselves(final Release release) throws IOException {
        final double mixed = copies(ReleasedCore.of(ReleasedBuild.findOrSkip(release)));
        System.out.println(String.format(Locale.ROOT, "copies of a write: %.2f where half are of %s", mixed, release));
        assertTrue(mixed <= copiesAmong(release), "mixed=" + mixed + " alone=" + copiesAmong(release));
    }

    /** The collector is a member of the release in some of the layouts, and then forwards each write at once. */
    @ParameterizedTest
    @MethodSource(Release.SWEEP)
    void shouldDeliverLingeringWritesInAMixedCluster(final Release release) throws IOException {
        try (ReleasedCore released = ReleasedCore.of(ReleasedBuild.findOrSkip(release))) {
            for (int layout = 0; layout < 4; layout++) {
                final VirtualCluster cluster = VirtualCluster.builder()
                        .nodes(6)
                        .writeLinger(Duration.ofMillis(50))
                        .start();
                final List<GossipStore> stores = new ArrayList<>(
                        cluster.nodes().stream().map(VirtualNode::store).toList());
                for (int i = 0; i < 6; i++) {
                    final VirtualMember member = released.newMember();
                    member.join(cluster, "old" + layout + i, "10.9.9." + i + ":7946");
                    stores.add(member.store());
                }
                for (final String value : List.of("first", "second", "third")) {
                    cluster.run(Duration.ofSeconds(5));
                    cluster.nodes().forEach(node -> node.store().updateSelf(KEY, value));
                    cluster.await(
                            value + " is everywhere",
                            () -> stores.stream()
                                    .allMatch(store -> Collections.frequency(
                                                    store.values(KEY).values(), value)
                                            == 6),
                            Duration.ofMillis(60));
                }
            }
        }
    }
}

package io.gossip.simulation;

import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.core.node.GossipNode;
import io.gossip.core.node.NodeMemory;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualClusterBuilder;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.SharedLink;
import io.gossip.spi.name.ZoneRecord;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;

/** What the simulations have in common: a settled cluster, and time in ticks of the LAN preset. */
final class Clusters {
    static final StoreKey<String> KEY = StoreKey.utf8("key");
    static final Duration TICK = Duration.ofMillis(200);
    static final Duration LIMIT = Duration.ofMinutes(5);

    private Clusters() {}

    static Duration ticks(final long count) {
        return TICK.multipliedBy(count);
    }

    static double inTicks(final Duration duration) {
        return (double) duration.toNanos() / TICK.toNanos();
    }

    /** All are members everywhere, everything is equal everywhere, and no news is under way. */
    static VirtualCluster settled(final VirtualClusterBuilder builder) {
        final VirtualCluster cluster =
                builder.checkInterval(Duration.ofMillis(20)).start();
        cluster.await("all join", cluster.views()::allSeeTheLive, LIMIT);
        cluster.await("all hold the same", cluster.views()::allHoldTheSame, LIMIT);
        cluster.runTicks(10);
        return cluster;
    }

    static void awaitStatus(
            final VirtualCluster cluster, final String id, final NodeStatus status, final long withinTicks) {
        cluster.await(id + " is shown " + status, () -> cluster.views().allSee(id, status), ticks(withinTicks));
    }

    static void awaitEqual(final VirtualCluster cluster, final long withinTicks) {
        cluster.await("all see the live", cluster.views()::allSeeTheLive, ticks(withinTicks));
        cluster.await("all hold the same", cluster.views()::allHoldTheSame, ticks(withinTicks));
    }

    /** What one node shows of another; INVALID when it does not show it. */
    static NodeStatus shown(final VirtualCluster cluster, final String observer, final String subject) {
        final var member = cluster.node(observer).store().view().members().get(NodeId.of(subject));
        return member == null ? NodeStatus.INVALID : member.status();
    }

    /** Puts every second node into another zone, and returns the link from the zone of n0 to that one. */
    static SharedLink splitIntoZones(final VirtualCluster cluster) {
        final List<Set<String>> zones = List.of(new TreeSet<>(), new TreeSet<>());
        for (int i = 0; i < cluster.nodes().size(); i++) {
            zones.get(i % 2).add("n" + i);
            cluster.write("n" + i, ZoneRecord.KEY, "zone-" + i % 2);
        }
        final SharedLink link = cluster.share(zones.get(0), zones.get(1));
        cluster.run(Duration.ofSeconds(5));
        return link;
    }

    /** Hands the calls of a node's listeners to an executor. */
    static void listenOn(final VirtualNode node, final Executor executor) {
        memoryOf(node.node()).listenOn(executor, Runnable::run, failure -> {});
    }

    static NodeMemory memoryOf(final GossipNode node) {
        try {
            final Field memory = GossipNode.class.getDeclaredField("memory");
            memory.setAccessible(true);
            return (NodeMemory) memory.get(node);
        } catch (final ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }
}

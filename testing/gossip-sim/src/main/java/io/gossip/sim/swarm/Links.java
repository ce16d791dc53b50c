package io.gossip.sim.swarm;

import io.gossip.NodeId;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The access link of each member. A path has the latencies of both its ends, and the higher of their loss rates. */
final class Links {
    private static final Link LOCAL = new Link(0, 1_000_000, 0);

    /** The one-way latency, bandwidth and loss rate of one member's link. */
    record Link(int latencyMillis, int kilobits, double loss) {}

    private final VirtualCluster cluster;
    private final Supplier<List<VirtualNode>> members;
    private final RandomGenerator random;
    private final boolean areUnequal;
    private final Map<NodeId, Link> healthy = new HashMap<>();
    private final Map<NodeId, Link> degraded = new HashMap<>();
    private RegionLayout regions = RegionLayout.SINGLE;
    private int maxAccessMillis = Integer.MAX_VALUE;
    private LinkModel base = LinkModel.lan();

    Links(final VirtualCluster cluster, final Supplier<List<VirtualNode>> members, final RandomGenerator random) {
        this.cluster = cluster;
        this.members = members;
        this.random = random;
        this.areUnequal = random.nextInt(4) > 0;
    }

    /** Returns the longest one-way latency that the timers allow. Jitter adds a tenth to it. */
    static int maxLatencyMillis(final Timing timing) {
        return timing.maxRoundTripMillis() * 10 / 22;
    }

    /** Puts the members on sites, and shortens their access links so that no round trip is too long for the timers. */
    void place(final RegionLayout sites, final Timing timing) {
        regions = sites;
        maxAccessMillis = (maxLatencyMillis(timing) - sites.latencyMillis()) / 2;
    }

    /** Returns the one-way latency of a healthy path. */
    int latencyMillis(final VirtualNode from, final VirtualNode to) {
        return healthy(from).latencyMillis() + healthy(to).latencyMillis() + regions.latencyMillis(from, to);
    }

    /** Adds the latency between regions to the paths, from the next {@link #apply} on. */
    void regions(final RegionLayout layout) {
        regions = layout;
    }

    /** Gives the members the regions and healthy links that they have in another run. */
    void copy(final Links other) {
        regions = other.regions;
        healthy.putAll(other.healthy);
    }

    /** Returns the link that the member has in the absence of faults. */
    Link healthy(final VirtualNode node) {
        return healthy.computeIfAbsent(
                node.id(),
                id -> areUnequal
                        ? new Link(
                                Math.min(maxAccessMillis, Draw.oneOf(random, 0, 0, 0, 3, 20, 40)),
                                Draw.oneOf(random, 10_000, 100_000, 1_000_000),
                                0)
                        : LOCAL);
    }

    /** Makes the member's link long, narrow or lossy, and returns it. */
    Link degrade(final VirtualNode node) {
        final Link usual = healthy(node);
        final Link link = switch (random.nextInt(3)) {
            case 0 -> new Link(Draw.oneOf(random, 30, 55, 150), usual.kilobits(), 0);
            case 1 -> new Link(usual.latencyMillis(), Draw.oneOf(random, 128, 480, 2_000), 0);
            default -> new Link(usual.latencyMillis(), usual.kilobits(), Draw.oneOf(random, 5, 20, 45) / 100.0);
        };
        degraded.put(node.id(), link);
        apply();
        return link;
    }

    /** Adds jitter, loss, duplication and reordering to all paths, and returns their model. */
    LinkModel degradeAll() {
        base = (random.nextBoolean() ? LinkModel.lan() : LinkModel.wan())
                .withLoss(random.nextInt(4) * 0.15)
                .withDuplication(random.nextInt(3) * 0.15)
                .withReordering(random.nextInt(3) * 0.15, Duration.ofMillis(1L + random.nextInt(4_000)));
        apply();
        return base;
    }

    void repair() {
        base = LinkModel.lan();
        degraded.clear();
        apply();
    }

    /** Configures the network. This is needed again when a member has a new address. */
    void apply() {
        for (final VirtualNode from : members.get()) {
            cluster.bandwidth(
                    from.id().value(), Bandwidth.ofKilobits(current(from).kilobits()));
            for (final VirtualNode to : members.get()) {
                if (!from.equals(to)) {
                    cluster.link(
                            from.id().value(),
                            to.id().value(),
                            path(current(from), current(to), regions.latencyMillis(from, to)));
                }
            }
        }
    }

    /** Returns the link that the member has now, including its faults. */
    Link current(final VirtualNode node) {
        return degraded.getOrDefault(node.id(), healthy(node));
    }

    private LinkModel path(final Link from, final Link to, final int distanceMillis) {
        final Duration latency = Duration.ofMillis((long) from.latencyMillis() + to.latencyMillis() + distanceMillis);
        return base.withLatency(
                        latency.plusNanos(base.minLatencyNs()),
                        latency.plus(latency.dividedBy(10)).plusNanos(base.maxLatencyNs()))
                .withLoss(Math.max(base.loss(), Math.max(from.loss(), to.loss())));
    }
}

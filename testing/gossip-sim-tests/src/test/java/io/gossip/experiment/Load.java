package io.gossip.experiment;

import io.gossip.GossipEvent;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.Bandwidth;
import io.gossip.spi.Lane;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.HdrHistogram.Histogram;

/** All members write in turn, at a steady rate: how late values are, that is for how long a newer one has been missing at another member. */
public final class Load {
    private static final StoreKey<byte[]> KEY = StoreKey.bytes("load");
    private static final int VALUE_LENGTH = 64;
    private static final int SAMPLES_A_SECOND = 20;
    private static final long NS_PER_SECOND = 1_000_000_000;
    private static final double NS_PER_MS = 1e6;

    private final VirtualCluster cluster;
    private final List<VirtualNode> nodes;
    private final long spacingNs;
    private final Histogram late = new Histogram(3);
    private final double[] lateByOwner;
    private long dead;

    /**
     * @param medianMs how late a value is
     * @param p99Ms the same of 99 %
     * @param longestMs the same at the most
     * @param worstOwner how much later, on average, the values of the owner who fares worst are than those of the median one
     * @param bytesPerSecond that each node sends, on both lanes
     * @param dead members taken for dead
     * @param worstFinding what a member reports of that kind, empty where none does
     */
    public record Result(
            double medianMs,
            double p99Ms,
            double longestMs,
            double worstOwner,
            long bytesPerSecond,
            long dead,
            Optional<String> worstFinding) {}

    /**
     * What is written, and over what.
     *
     * @param nodes how many write
     * @param perSecond writes in the whole cluster
     * @param byteBudget of each node, empty for the default
     * @param maxByteBudget likewise
     * @param linkBytesPerSecond what each node's network takes, 0 for all
     */
    public record Plan(
            int nodes, int perSecond, OptionalLong byteBudget, OptionalLong maxByteBudget, long linkBytesPerSecond) {
        /** With default settings. */
        public static Plan usual(final int nodes, final int perSecond) {
            return new Plan(nodes, perSecond, OptionalLong.empty(), OptionalLong.empty(), 0);
        }

        /** With that {@code maxByteBudget}. */
        public Plan upTo(final long maxBytes) {
            return new Plan(nodes, perSecond, byteBudget, OptionalLong.of(maxBytes), linkBytesPerSecond);
        }

        /** With that {@code byteBudget} alone. */
        public Plan fixed(final long bytes) {
            return new Plan(nodes, perSecond, OptionalLong.of(bytes), maxByteBudget, linkBytesPerSecond);
        }

        /** Over links that take no more. */
        public Plan over(final long linkBytes) {
            return new Plan(nodes, perSecond, byteBudget, maxByteBudget, linkBytes);
        }
    }

    private Load(final Plan plan, final long seed) {
        final var builder = VirtualCluster.builder()
                .nodes(plan.nodes())
                .seed(seed)
                .keepsEvents(false)
                .configure(config -> plan.byteBudget().ifPresent(config::byteBudget))
                .listener((observer, seen) -> dead += seen.event() instanceof GossipEvent.MemberFailed ? 1 : 0);
        plan.maxByteBudget().ifPresent(builder::maxByteBudget);
        cluster = builder.start();
        cluster.await("all join", cluster.views()::allSeeTheLive, Duration.ofMinutes(2));
        cluster.run(Duration.ofSeconds(10));
        nodes = new ArrayList<>(cluster.nodes());
        lateByOwner = new double[nodes.size()];
        spacingNs = NS_PER_SECOND / plan.perSecond();
        if (plan.linkBytesPerSecond() > 0) {
            nodes.forEach(node -> cluster.bandwidth(
                    node.id().value(),
                    new Bandwidth(
                            plan.linkBytesPerSecond(), Duration.ofMillis(200).toNanos(), 0)));
        }
    }

    /** Lets them write for that many seconds, of which the last two thirds are measured. */
    public static Result run(final Plan plan, final int seconds, final long seed) {
        return new Load(plan, seed).run(seconds);
    }

    private Result run(final int seconds) {
        final long beginNs = cluster.elapsed().toNanos();
        final long measuredNs = beginNs + seconds * NS_PER_SECOND / 3;
        final long endNs = beginNs + seconds * NS_PER_SECOND;
        long sampleNs = measuredNs;
        long sentBefore = sent();
        int writes = 0;
        for (long nowNs = beginNs; nowNs < endNs; nowNs = beginNs + writes * spacingNs) {
            cluster.run(Duration.ofNanos(Math.max(0, nowNs - cluster.elapsed().toNanos())));
            if (nowNs >= sampleNs) {
                sentBefore = sampleNs == measuredNs ? sent() : sentBefore;
                sampleNs += NS_PER_SECOND / SAMPLES_A_SECOND;
                sample(writes, beginNs, nowNs);
            }
            final byte[] value = new byte[VALUE_LENGTH];
            ByteBuffer.wrap(value).putLong(writes);
            cluster.write(nodes.get(writes % nodes.size()).id().value(), KEY, value);
            writes++;
        }
        final long sentBytes = sent() - sentBefore;
        Arrays.sort(lateByOwner);
        return new Result(
                late.getValueAtPercentile(50) / NS_PER_MS,
                late.getValueAtPercentile(99) / NS_PER_MS,
                late.getMaxValue() / NS_PER_MS,
                lateByOwner[nodes.size() - 1] / Math.max(1, lateByOwner[nodes.size() / 2]),
                sentBytes * NS_PER_SECOND / (endNs - measuredNs) / nodes.size(),
                dead,
                nodes.stream()
                        .flatMap(node -> node.node().findings().stream())
                        .map(Object::toString)
                        .findFirst());
    }

    private long sent() {
        return cluster.totalTraffic(Lane.BEST_EFFORT).bytesSent()
                + cluster.totalTraffic(Lane.RELIABLE).bytesSent();
    }

    /** The owner of write number i is node i modulo all, so the first write that a value lacks is known by the value. */
    private void sample(final int writes, final long beginNs, final long nowNs) {
        for (int owner = 0; owner < nodes.size(); owner++) {
            final NodeId id = nodes.get(owner).id();
            for (int observer = owner + 1; observer < owner + nodes.size(); observer += 3) {
                final Optional<byte[]> value =
                        nodes.get(observer % nodes.size()).node().store().value(id, KEY);
                final long next =
                        value.isEmpty() ? owner : ByteBuffer.wrap(value.get()).getLong() + nodes.size();
                final long lateNs = next < writes ? Math.max(0, nowNs - beginNs - next * spacingNs) : 0;
                late.recordValue(lateNs);
                lateByOwner[owner] += lateNs;
            }
        }
    }
}

package io.gossip.experiment;

import io.gossip.GossipEvent;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.core.finding.FindingCode;
import io.gossip.sim.ObservedEvent;
import io.gossip.sim.Regions;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.experiment.Layout;
import io.gossip.sim.network.Bandwidth;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A cluster in regions, and what is measured of it: false alarms, what regions send each other, how long writes and detections take. */
final class FarCluster {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final StoreKey<String> KEY = StoreKey.utf8("far");
    private static final StoreKey<String> ZONE = StoreKey.utf8("gossip.zone");

    final VirtualCluster cluster;
    final Regions regions;
    final List<String> ids;
    private final Layout layout;
    /** What is wrong with these is true. */
    private final Set<NodeId> sick = new HashSet<>();

    private final List<Duration> detections = new ArrayList<>();
    private Duration faultAt = Duration.ZERO;
    private long suspicions;
    private long deaths;
    private int written;

    /**
     * Starts it, and waits until all know all and are at rest.
     *
     * @param nodes in all regions
     * @param layout where they are
     * @param loss of packets between regions, from when all are at rest
     */
    FarCluster(final int nodes, final Layout layout, final double loss, final long seed) {
        this(nodes, layout, seed);
        cluster.await("all see all", cluster.views()::allSeeTheLive, LIMIT);
        cluster.run(Duration.ofSeconds(60));
        beNarrow(loss);
        cluster.run(Duration.ofSeconds(10));
        forgetAlarms();
    }

    private FarCluster(final int nodes, final Layout layout, final long seed) {
        this.layout = layout;
        ids = List.of(Regions.ids(nodes, layout.regions()));
        cluster = VirtualCluster.builder()
                .nodes(ids.toArray(String[]::new))
                .seed(seed)
                .keepsEvents(false)
                .checkInterval(Duration.ofMillis(1))
                .listener(this::onEvent)
                .start();
        regions = Regions.connect(cluster, layout.between(0));
    }

    /** The same, but nobody has sent anything yet. */
    static FarCluster unsettled(final int nodes, final Layout layout, final double loss, final long seed) {
        final FarCluster far = new FarCluster(nodes, layout, seed);
        far.beNarrow(loss);
        return far;
    }

    private void beNarrow(final double loss) {
        regions.link(layout.between(loss));
        regions.narrow(layout.bandwidth());
    }

    private void onEvent(final NodeId observer, final ObservedEvent seen) {
        if (seen.event() instanceof GossipEvent.MemberFailed failed) {
            if (sick.contains(failed.node())) {
                detections.add(seen.at().minus(faultAt));
            } else {
                deaths++;
            }
        } else if (seen.event() instanceof GossipEvent.MemberSuspected suspected && !sick.contains(suspected.node())) {
            suspicions++;
        }
    }

    void forgetAlarms() {
        suspicions = 0;
        deaths = 0;
    }

    /** @return how often somebody suspected a member that was well, since they were forgotten */
    long suspicions() {
        return suspicions;
    }

    /** @return how often somebody took one for dead */
    long deaths() {
        return deaths;
    }

    /** @return bytes a second that regions send each other for that long */
    double rateAcross(final Duration span) {
        final long before = regions.bytes();
        cluster.run(span);
        return (regions.bytes() - before) * 1e9 / span.toNanos();
    }

    /** A write that some have not got yet. */
    private record Open(String writer, String value, Duration since) {}

    /**
     * Lets all nodes write in turn, values of 100 bytes, so many a second in all.
     *
     * @return how long it took until all had each of them, or a later one of the same node; the shortest first
     */
    List<Duration> writeInTurn(final int perSecond, final Duration span) {
        final List<Duration> times = new ArrayList<>();
        final List<Open> open = new ArrayList<>();
        final Duration end = cluster.elapsed().plus(span);
        Duration next = cluster.elapsed();
        while (cluster.elapsed().compareTo(end) < 0) {
            if (cluster.elapsed().compareTo(next) >= 0) {
                final String writer = nextWriter();
                open.add(new Open(writer, write(writer), cluster.elapsed()));
                next = next.plus(Duration.ofSeconds(1).dividedBy(perSecond));
            }
            cluster.run(Duration.ofMillis(5));
            open.removeIf(one -> {
                final boolean isThere = isEverywhere(one);
                if (isThere) {
                    times.add(cluster.elapsed().minus(one.since()));
                }
                return isThere;
            });
        }
        open.forEach(one -> times.add(cluster.elapsed().minus(one.since())));
        Collections.sort(times);
        return times;
    }

    private boolean isEverywhere(final Open write) {
        final NodeId writer = NodeId.of(write.writer());
        return cluster.views()
                .all(node -> node.store()
                        .value(writer, KEY)
                        .filter(value -> value.compareTo(write.value()) >= 0)
                        .isPresent());
    }

    private String nextWriter() {
        return ids.get(7 * written % ids.size());
    }

    private String write(final String writer) {
        final String value = String.format("%010d", written++) + "x".repeat(90);
        cluster.write(writer, KEY, value);
        return value;
    }

    /** Lets each node say that it is in that zone, as the setting does. */
    void say(final UnaryOperator<String> zoneOf) {
        ids.forEach(id -> cluster.write(id, ZONE, zoneOf.apply(id)));
    }

    /** @return how long it took until all live nodes had a new write of that one */
    Duration spread(final String writer) {
        final String value = write(writer);
        return cluster.await(value + " is everywhere", () -> cluster.views().allHold(writer, KEY, value), LIMIT);
    }

    /**
     * What writes cost, one after the other.
     *
     * @param times until each was everywhere, the shortest first
     * @param packets between regions for each
     * @param bytes likewise
     */
    record Writes(List<Duration> times, double packets, double bytes) {}

    /**
     * What is sent at rest does not count: as much is taken off as in the same time without a write.
     *
     * @param span between two writes, and how long what follows from one counts
     */
    Writes spreadInTurn(final int count, final Duration span) {
        final List<Duration> times = new ArrayList<>();
        long packets = 0;
        long bytes = 0;
        for (int i = 0; i < count; i++) {
            packets += regions.packets();
            bytes += regions.bytes();
            cluster.run(span);
            packets -= 2 * regions.packets();
            bytes -= 2 * regions.bytes();
            final Duration time = spread(nextWriter());
            cluster.run(span.minus(time));
            packets += regions.packets();
            bytes += regions.bytes();
            times.add(time);
        }
        Collections.sort(times);
        return new Writes(times, (double) packets / count, (double) bytes / count);
    }

    /** Kills one member of each region, and at once lets another write. @return until all that live have it */
    Duration spreadPastTheDead(final int round) {
        final List<String> dead = new ArrayList<>();
        for (int region = 0; region < layout.regions(); region++) {
            // The last of each region come first: another one each time.
            final int place = (5 * round + 3 * region) % (ids.size() / layout.regions());
            dead.add(ids.get(place * layout.regions() + region));
        }
        final String writer = ids.stream()
                .skip(11L * round % ids.size())
                .filter(id -> !dead.contains(id))
                .findFirst()
                .orElseGet(() -> ids.stream()
                        .filter(id -> !dead.contains(id))
                        .findFirst()
                        .orElseThrow());
        dead.forEach(id -> sick.add(NodeId.of(id)));
        dead.forEach(cluster::crash);
        final Duration time = spread(writer);
        dead.forEach(cluster::restart);
        settle();
        return time;
    }

    private void settle() {
        cluster.await("all see all", cluster.views()::allSeeTheLive, LIMIT);
        cluster.run(Duration.ofSeconds(20));
        sick.clear();
    }

    /** Kills a member, or lets it stand still. @return how long it took until each of the others had it DOWN, the shortest first */
    List<Duration> detect(final String id, final boolean isKilled) {
        sick.add(NodeId.of(id));
        detections.clear();
        faultAt = cluster.elapsed();
        if (isKilled) {
            cluster.crash(id);
        } else {
            cluster.pause(id);
        }
        cluster.await(id + " is DOWN everywhere", () -> detections.size() >= ids.size() - 1, LIMIT);
        final List<Duration> times = new ArrayList<>(detections);
        if (isKilled) {
            cluster.restart(id);
        } else {
            cluster.resume(id);
        }
        settle();
        Collections.sort(times);
        return times;
    }

    /** Lets somebody else fill the link of the last region for so long. */
    void jam(final Duration span) {
        regions.fill();
        cluster.run(span);
        regions.relieve();
    }

    /** @return regions that a node says it has a slow link to */
    Set<String> slowLinks(final String id) {
        return cluster.node(id).node().findings().stream()
                .filter(finding -> finding.code() == FindingCode.SLOW_LINK)
                .flatMap(finding -> Stream.of(finding.subject().split(",")))
                .map(member -> member.substring(0, member.indexOf('/')))
                .collect(Collectors.toSet());
    }

    static Layout layout(final int roundTripMs, final Bandwidth bandwidth) {
        return new Layout(3, Duration.ofMillis(roundTripMs), bandwidth);
    }

    static double ms(final Duration time) {
        return time.toNanos() / 1e6;
    }

    static double median(final List<Duration> sorted) {
        return ms(sorted.get(sorted.size() / 2));
    }

    static double longest(final List<Duration> sorted) {
        return ms(sorted.get(sorted.size() - 1));
    }
}

package io.gossip.sim.experiment;

import io.gossip.Generation;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.sim.Regions;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.Bandwidth;
import io.gossip.spi.Arguments;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Where a {@link Scenario} is played: the cluster, and words for what must be known to judge it. Whatever is not counted as a fault may be
 * done to the {@link #cluster} itself. Time passes by {@link #run} only. One thread.
 */
public final class Stage {
    private static final StoreKey<String> KEY = StoreKey.utf8("state");
    private static final int VALUE_LENGTH = 64;
    private static final Duration SPREAD_LIMIT = Duration.ofMinutes(5);
    /** Most writes are everywhere within some milliseconds: at first it is looked so often whether they are. */
    private static final Duration FIRST_LOOKS = Duration.ofNanos(100_000);

    private static final Duration FIRST_LOOKS_END = Duration.ofMillis(100);
    /** After that this many times a tick. */
    private static final int LOOKS_PER_TICK = 100;

    private static final Bandwidth NARROW = Bandwidth.ofKilobits(512);
    private static final int VALUES_PER_ACT = 100_000;

    private final ExperimentSettings settings;
    private final VirtualCluster cluster;
    private final Jury jury;
    private final ExperimentListener listener;
    private final OutgoingsWatch outgoings;
    private final CopyCounter copies = new CopyCounter();
    private final List<Spread> spreads = new ArrayList<>();
    private final Optional<Regions> regions;
    private final Duration begin;
    private final Duration step;
    private Duration nextStep;
    private int published;
    private String value;

    /** @param act how many others have been played in the cluster: their values must be told from those of this one */
    Stage(
            final ExperimentSettings settings,
            final VirtualCluster cluster,
            final Optional<Regions> regions,
            final int act,
            final Jury jury,
            final ExperimentListener listener) {
        this.published = act * VALUES_PER_ACT;
        this.settings = settings;
        this.cluster = cluster;
        this.regions = regions;
        this.jury = jury;
        this.listener = listener;
        this.begin = cluster.elapsed();
        this.step = settings.intervals().tick();
        this.nextStep = begin.plus(step);
        this.outgoings = new OutgoingsWatch(cluster, step);
        jury.sit();
    }

    /** {@return what runs; to be broken, not to be run} */
    public VirtualCluster cluster() {
        return cluster;
    }

    /** {@return what is wanted} */
    public ExperimentSettings settings() {
        return settings;
    }

    /** {@return all nodes, {@code n0} and so on, or {@code r0/n0} where there are several regions} */
    public List<String> nodes() {
        return cluster.nodes().stream().map(node -> node.id().value()).toList();
    }

    /** {@return those that it happens to: the last ones, so that seeds are well as long as can be} */
    public List<String> affected() {
        final List<String> all = nodes();
        return all.subList(all.size() - settings.affected(), all.size());
    }

    /** {@return whether the time of the scenario is over} */
    public boolean isOver() {
        return left().isNegative() || left().isZero();
    }

    /** {@return how long it goes on, zero or below when it is over} */
    public Duration left() {
        return begin.plus(settings.duration()).minus(cluster.elapsed());
    }

    /** Lets virtual time pass. */
    public void run(final Duration span) {
        final Duration end = cluster.elapsed().plus(Arguments.notNull(span, "span"));
        while (cluster.elapsed().compareTo(end) < 0) {
            final Duration until = nextStep.compareTo(end) < 0 ? nextStep : end;
            cluster.run(until.minus(cluster.elapsed()));
            if (until.equals(nextStep)) {
                nextStep = nextStep.plus(step);
                outgoings.onStep();
                final Duration elapsed = cluster.elapsed().minus(begin);
                listener.onProgress(ExperimentListener.Phase.PLAYING, elapsed);
            }
        }
    }

    // Faults

    /** Kills a node. */
    public void crash(final String id) {
        final Generation life = cluster.node(id).node().generation();
        cluster.crash(id);
        jury.onFault(NodeId.of(id), cluster.elapsed(), life);
    }

    /** Starts a node again that was killed; from now on it is healthy. */
    public void restart(final String id) {
        cluster.restart(id);
        jury.onFaultOver(NodeId.of(id));
    }

    /** Says that something begins to be wrong with a node that others should tell of. For the rest of the run it counts as not healthy. */
    public void impair(final String id) {
        jury.onFault(cluster.node(id).id(), cluster.elapsed(), null);
    }

    /** Says that what was wrong with it is over: who tells of it from now on is not right, and not wrong either. */
    public void relieve(final String id) {
        jury.onFaultOver(cluster.node(id).id());
    }

    /** Cuts off nodes from the rest. Neither side is wrong to take the other for dead, until {@link #heal}. */
    public void partition(final List<String> island) {
        final Set<String> side = Set.copyOf(Arguments.notNull(island, "island"));
        cluster.partition(List.of(side));
        jury.onSeparated(side.stream().map(NodeId::of).collect(Collectors.toSet()));
    }

    /** Undoes {@link #partition}. */
    public void heal() {
        cluster.heal();
        jury.onSeparated(Set.of());
    }

    /**
     * Lets somebody else fill the link of the last region, until {@link #relieveLinks}. In one data centre it is those of the nodes that it
     * happens to, which have 512 kbit/s each from now on.
     */
    public void fillLinks() {
        if (regions.isPresent()) {
            regions.get().fill();
        } else {
            affected().forEach(id -> cluster.bandwidth(id, NARROW.filled()));
        }
    }

    /** Undoes {@link #fillLinks}. */
    public void relieveLinks() {
        if (regions.isPresent()) {
            regions.get().relieve();
        } else {
            affected().forEach(id -> cluster.bandwidth(id, NARROW));
        }
    }

    // Writes

    /**
     * Lets nodes write, all at this moment, without waiting for anything.
     *
     * @param writers who writes
     * @param keys how many keys each, of 64 bytes
     */
    public void publish(final List<String> writers, final int keys) {
        value = copies.begin(published++);
        value += "x".repeat(VALUE_LENGTH - value.length());
        for (final String writer : Arguments.notNull(writers, "writers")) {
            for (int key = 1; key < keys; key++) {
                cluster.write(writer, StoreKey.utf8(KEY.name() + key), "y".repeat(VALUE_LENGTH));
            }
            // The last one: who has it has the others, too.
            cluster.write(writer, KEY, value);
        }
    }

    /**
     * Runs until all live nodes have what was published last, and writes down how that went.
     *
     * @param writers who published it
     */
    public void awaitSpread(final List<String> writers) {
        final SpreadWatch watch = new SpreadWatch(cluster, Arguments.notNull(writers, "writers"), KEY, value);
        final long bytesBefore = outgoings.bytes();
        cluster.network().tap(copies);
        final boolean isComplete = runUntil(watch::isEverywhere, SPREAD_LIMIT);
        cluster.network().tap((lane, source, buffer, offset, length) -> {});
        final int live = cluster.views().live().size();
        spreads.add(new Spread(
                writers.size(),
                watch.arrivals(),
                isComplete,
                (double) (outgoings.bytes() - bytesBefore) / live,
                (double) copies.count() / writers.size() / Math.max(1, live - 1)));
    }

    /**
     * Lets nodes write a key in turn until the time of the scenario is over, and writes down how each write went.
     *
     * @param writers who writes
     * @param pause from one write to the next
     * @param valueLength bytes of each value, from 32
     */
    public void publishInTurn(final List<String> writers, final Duration pause, final int valueLength) {
        Arguments.notNull(writers, "writers");
        Arguments.notNull(pause, "pause");
        final String mark = copies.begin(published++);
        final List<SpreadWatch> open = new ArrayList<>();
        final List<SpreadWatch> all = new ArrayList<>();
        final long bytesBefore = outgoings.bytes();
        cluster.network().tap(copies);
        Duration next = cluster.elapsed();
        while (!isOver()) {
            if (cluster.elapsed().compareTo(next) >= 0) {
                final String writer = writers.get(all.size() % writers.size());
                final String number = String.format("%s %010d ", mark, all.size());
                final String written = number + "x".repeat(valueLength - number.length());
                cluster.write(writer, KEY, written);
                final SpreadWatch watch = new SpreadWatch(cluster, List.of(writer), KEY, written);
                open.add(watch);
                all.add(watch);
                next = next.plus(pause);
            }
            open.removeIf(SpreadWatch::isEverywhere);
            run(pause.compareTo(FIRST_LOOKS) < 0 ? pause : FIRST_LOOKS);
        }
        final double bytes = (double) (outgoings.bytes() - bytesBefore) / all.size();
        final boolean isComplete = runUntil(
                () -> {
                    open.removeIf(SpreadWatch::isEverywhere);
                    return open.isEmpty();
                },
                SPREAD_LIMIT);
        cluster.network().tap((lane, source, buffer, offset, length) -> {});
        final int live = cluster.views().live().size();
        final double copiesEach = (double) copies.count() / all.size() / Math.max(1, live - 1);
        all.forEach(watch -> spreads.add(new Spread(1, watch.arrivals(), isComplete, bytes / live, copiesEach)));
    }

    /** @return whether it came true in time */
    boolean runUntil(final BooleanSupplier condition, final Duration limit) {
        final Duration start = cluster.elapsed();
        while (!condition.getAsBoolean()) {
            final Duration elapsed = cluster.elapsed().minus(start);
            if (elapsed.compareTo(limit) >= 0) {
                return false;
            }
            run(elapsed.compareTo(FIRST_LOOKS_END) < 0 ? FIRST_LOOKS : step.dividedBy(LOOKS_PER_TICK));
        }
        return true;
    }

    List<Spread> spreads() {
        return spreads;
    }

    Outgoings outgoings() {
        return outgoings.outgoings();
    }
}

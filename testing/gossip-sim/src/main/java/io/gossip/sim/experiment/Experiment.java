package io.gossip.sim.experiment;

import io.gossip.InvalidValueException;
import io.gossip.sim.Regions;
import io.gossip.sim.SimulationException;
import io.gossip.sim.VirtualCluster;
import io.gossip.spi.Arguments;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One run of a scenario: all nodes start at once and find each other, then it happens, then they are given time to agree again. The same
 * settings and seed give the same result on every JVM.
 */
public final class Experiment {
    private static final Duration JOIN_LIMIT = Duration.ofMinutes(10);
    /** More than that are not started at once: what each would have to tell of all others takes more memory than what it knows of them. */
    private static final int MAX_STARTED_AT_ONCE = 1_000;

    private static final Duration START_SPACING = Duration.ofMillis(10);
    private static final Duration AGREEMENT_LIMIT = Duration.ofMinutes(5);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(20);
    /** Until what is left to say of the joins, or of the scenario before, has been said, and nodes know what network they are in. */
    private static final int SETTLING_TICKS = 50;

    private final List<ExperimentSettings> acts;
    private final Layout layout;
    private final long seed;
    private final ExperimentListener listener;
    /** Judges the scenario that is being played. */
    private Jury jury = new Jury();

    private Experiment(
            final List<ExperimentSettings> acts,
            final Layout layout,
            final long seed,
            final ExperimentListener listener) {
        this.acts = acts;
        this.layout = layout;
        this.seed = seed;
        this.listener = listener;
    }

    /**
     * Runs it on the calling thread.
     *
     * @param settings what happens to which cluster
     * @param seed everything random follows from it
     * @param listener hears how far it is
     * @return what came of it
     * @throws SimulationException when the nodes do not find each other, or one throws
     */
    public static ExperimentResult run(
            final ExperimentSettings settings, final long seed, final ExperimentListener listener) {
        final List<ExperimentResult> results = new ArrayList<>();
        runInTurn(List.of(Arguments.notNull(settings, "settings")), seed, listener, results::add);
        return results.get(0);
    }

    /**
     * Runs several, one after the other in the same cluster: with thousands of nodes most of the time goes into their start.
     *
     * @param acts what happens in turn, see {@link #checkInTurn}
     * @param seed everything random follows from it
     * @param listener hears how far it is
     * @param results takes what came of each as soon as it is over, on the calling thread
     * @throws InvalidValueException when they cannot follow each other
     * @throws SimulationException when the nodes do not find each other, or one throws; the results before it are true
     */
    public static void runInTurn(
            final List<ExperimentSettings> acts,
            final long seed,
            final ExperimentListener listener,
            final Consumer<ExperimentResult> results) {
        runInTurn(acts, Layout.ONE_REGION, seed, listener, results);
    }

    /**
     * The same in several regions.
     *
     * @param layout where the nodes are
     */
    public static void runInTurn(
            final List<ExperimentSettings> acts,
            final Layout layout,
            final long seed,
            final ExperimentListener listener,
            final Consumer<ExperimentResult> results) {
        Arguments.notNull(layout, "layout");
        Arguments.notNull(listener, "listener");
        Arguments.notNull(results, "results");
        checkInTurn(acts);
        new Experiment(acts, layout, seed, listener).run(results);
    }

    /**
     * Refuses acts that cannot follow one another in one cluster.
     *
     * @param acts at least one; the same but for scenario, duration, links, and how many nodes are affected
     * @throws InvalidValueException when they are not, or when one that is not the last is not {@link Scenario#isHarmless harmless}
     */
    public static void checkInTurn(final List<ExperimentSettings> acts) {
        if (Arguments.copyOf(acts, "acts").isEmpty()) {
            throw new InvalidValueException("must not be empty, acts=[]");
        }
        for (final ExperimentSettings act : acts) {
            if (!act.isOfSameClusterAs(acts.get(0))) {
                throw new InvalidValueException("all scenarios must use the same cluster settings, scenario="
                        + act.scenario().name() + " nodes=" + act.nodes());
            }
        }
        for (final ExperimentSettings act : acts.subList(0, acts.size() - 1)) {
            if (!act.scenario().isHarmless()) {
                throw new InvalidValueException("this scenario must be the last in a shared cluster, scenario="
                        + act.scenario().name());
            }
        }
    }

    private void run(final Consumer<ExperimentResult> results) {
        final ExperimentSettings first = acts.get(0);
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(Regions.ids(first.nodes(), layout.regions()))
                .seed(seed)
                .link(first.link().withLoss(0))
                .intervals(first.intervals())
                .configure(config -> config.immediateSends(first.immediateSends()))
                .lifeguard(first.lifeguard())
                .startSpacing(startSpacing())
                .checkInterval(CHECK_INTERVAL)
                .keepsEvents(false)
                .listener((observer, seen) -> jury.onEvent(observer, seen))
                .start();
        final Optional<Regions> regions = layout.connect(cluster);
        final Duration joined = join(cluster);
        for (int i = 0; i < acts.size(); i++) {
            settle(cluster, regions, acts.get(i));
            results.accept(play(cluster, regions, acts.get(i), i, joined));
        }
    }

    private Duration join(final VirtualCluster cluster) {
        final Duration allStarted = startSpacing().multipliedBy(acts.get(0).nodes());
        return cluster.runUntil(
                        () -> {
                            listener.onProgress(ExperimentListener.Phase.JOINING, cluster.elapsed());
                            return cluster.elapsed().compareTo(allStarted) >= 0
                                    && cluster.views().allSeeTheLive();
                        },
                        JOIN_LIMIT)
                .orElseThrow(() -> new SimulationException(
                        "the nodes did not form a cluster in time, nodes="
                                + acts.get(0).nodes() + " seed=" + seed + " limit=" + JOIN_LIMIT,
                        null));
    }

    private Duration startSpacing() {
        return acts.get(0).nodes() > MAX_STARTED_AT_ONCE ? START_SPACING : Duration.ZERO;
    }

    private void settle(final VirtualCluster cluster, final Optional<Regions> regions, final ExperimentSettings next) {
        cluster.link(next.link().withLoss(0));
        regions.ifPresent(links -> links.link(layout.between(0)));
        cluster.runUntil(cluster.views()::allHoldTheSame, JOIN_LIMIT);
        cluster.link(next.link());
        regions.ifPresent(links -> links.link(layout.between(next.link().loss())));
        cluster.runTicks(SETTLING_TICKS);
    }

    private ExperimentResult play(
            final VirtualCluster cluster,
            final Optional<Regions> regions,
            final ExperimentSettings act,
            final int number,
            final Duration joined) {
        jury = new Jury();
        final Stage stage = new Stage(act, cluster, regions, number, jury, listener);
        act.scenario().play(stage);
        final Duration end = cluster.elapsed();
        final boolean isAgreed = stage.runUntil(cluster.views()::allSeeTheLive, AGREEMENT_LIMIT);
        return new ExperimentResult(
                seed,
                joined,
                isAgreed && stage.spreads().stream().allMatch(Spread::isComplete),
                cluster.elapsed().minus(end),
                jury.verdicts(),
                stage.spreads(),
                stage.outgoings(),
                cluster.traceHash());
    }
}

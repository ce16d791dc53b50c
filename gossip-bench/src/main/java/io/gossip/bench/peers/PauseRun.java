package io.gossip.bench.peers;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Measures the accuracy of a failure detector. Processes are stopped and continued but never fail, so every verdict is false. */
final class PauseRun {
    private static final int VICTIMS = PeerCluster.SEPARATE_NODES / 2;
    private static final long LONGEST_PAUSE_MS = 90_000;
    private static final long TIME_SLICE_MS = 10;
    private static final double MEAN_WAIT_NS = 1e9;

    /**
     * How thorough the experiments are.
     *
     * @param trials the number of consecutive pauses that must pass without a verdict
     * @param recovery the time after a pause in which late verdicts count, and in which suspicions are refuted
     * @param starvation the time for which processes are starved
     */
    record Profile(int trials, Duration recovery, Duration starvation) {}

    /** The next time slice of a starved node, as an offset from the start of the starvation. */
    private record TimeSlice(int node, long offsetNs) {}

    private final PeerCluster cluster;
    private final Profile profile;
    private final Consumer<String> progress;
    private int victimGroups;

    PauseRun(final PeerCluster cluster, final Profile profile, final Consumer<String> progress) {
        this.cluster = cluster;
        this.profile = profile;
        this.progress = progress;
    }

    Map<Metric, Samples> run(final List<Experiment> experiments) throws IOException, InterruptedException {
        final Map<Metric, Samples> samples = new EnumMap<>(Metric.class);
        Thread.sleep(profile.recovery().toMillis());
        if (experiments.contains(Experiment.PAUSE)) {
            progress.accept("measuring " + Experiment.PAUSE);
            final double seconds = PauseSearch.longestToleratedSeconds(this::pause, profile.trials(), LONGEST_PAUSE_MS);
            samples.put(Metric.TOLERATED_PAUSE, Samples.of(seconds));
        }
        if (experiments.contains(Experiment.STARVE)) {
            progress.accept("measuring " + Experiment.STARVE);
            samples.putAll(countVerdictsDuringStarvation());
        }
        samples.forEach((metric, value) -> progress.accept(metric.title() + ": " + value.percentile(50)));
        return samples;
    }

    /** Returns the two halves of the separate processes in turn. */
    private List<Integer> nextVictims() {
        final int first = cluster.size() - VICTIMS * (1 + victimGroups++ % 2);
        return IntStream.range(first, first + VICTIMS).boxed().toList();
    }

    /** Ends the pause early at the first verdict on a victim, and returns when the cluster is whole again. */
    private OptionalLong pause(final long pauseMs) throws IOException, InterruptedException {
        final List<Integer> victims = nextVictims();
        final long beginNs = Event.nowNs();
        freeze(victims);
        cluster.awaitVerdictOn(victims, beginNs, Duration.ofMillis(pauseMs));
        resume(victims);
        Thread.sleep(profile.recovery().toMillis());
        final OptionalLong verdictMs = cluster.verdictsOn(victims, beginNs).stream()
                .mapToLong(verdict -> TimeUnit.NANOSECONDS.toMillis(verdict.timeNs() - beginNs))
                .min();
        if (verdictMs.isPresent()) {
            progress.accept(
                    "a pause of up to " + pauseMs + " ms ended in a verdict after " + verdictMs.getAsLong() + " ms");
        }
        cluster.awaitRecovery();
        return verdictMs;
    }

    private Map<Metric, Samples> countVerdictsDuringStarvation() throws IOException, InterruptedException {
        final List<Integer> victims = nextVictims();
        final long beginNs = Event.nowNs();
        starve(victims);
        Thread.sleep(profile.recovery().toMillis());
        final int onStarved = cluster.verdictsOn(victims, beginNs).size();
        final int onHealthy = cluster.verdictsSince(beginNs).size() - onStarved;
        return Map.of(
                Metric.VERDICTS_ON_HEALTHY, Samples.of(onHealthy),
                Metric.VERDICTS_ON_STARVED, Samples.of(onStarved));
    }

    /** Lets each victim run for one time slice after each exponentially distributed wait. The waits are the same for every library. */
    private void starve(final List<Integer> victims) throws IOException, InterruptedException {
        final Random random = new Random(0);
        final Queue<TimeSlice> slices = new PriorityQueue<>(Comparator.comparingLong(TimeSlice::offsetNs));
        victims.forEach(node -> slices.add(new TimeSlice(node, waitNs(random))));
        final long lengthNs = profile.starvation().toNanos();
        freeze(victims);
        final long beginNs = System.nanoTime();
        for (TimeSlice slice = slices.remove(); slice.offsetNs() < lengthNs; slice = slices.remove()) {
            TimeUnit.NANOSECONDS.sleep(beginNs + slice.offsetNs() - System.nanoTime());
            cluster.hostOf(slice.node()).resume();
            Thread.sleep(TIME_SLICE_MS);
            cluster.hostOf(slice.node()).freeze();
            slices.add(new TimeSlice(slice.node(), slice.offsetNs() + waitNs(random)));
        }
        TimeUnit.NANOSECONDS.sleep(beginNs + lengthNs - System.nanoTime());
        resume(victims);
    }

    private static long waitNs(final Random random) {
        return (long) (-MEAN_WAIT_NS * StrictMath.log(1 - random.nextDouble()));
    }

    private void freeze(final List<Integer> nodes) throws IOException, InterruptedException {
        for (final int node : nodes) {
            cluster.hostOf(node).freeze();
        }
    }

    private void resume(final List<Integer> nodes) throws IOException, InterruptedException {
        for (final int node : nodes) {
            cluster.hostOf(node).resume();
        }
    }
}

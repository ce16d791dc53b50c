package io.gossip.sim.swarm;

import io.gossip.NodeHealth;
import io.gossip.sim.VirtualNode;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Checks that faults leave no trace: traffic, the delay of writes and the reported problems return to those of a run without them. */
final class RecoveryCheck {
    /** The documented time, with {@code lan()}, within which a cluster is back at rest. */
    private static final Duration RECOVERY_TIME = Duration.ofMinutes(2);

    /** These problems report past events, and are documented to last longer. */
    private static final Set<String> LASTING_PROBLEMS = Set.of("flapping", "quorum-regained");

    private static final int SAMPLES = 5;
    private static final int PROBES_PER_SAMPLE = 6;
    private static final int WRITES_PER_SAMPLE = 3;
    private static final double TOLERANCE = 1.5;

    /** The medians of the samples, and the problems after the last one. */
    private record Figures(long idleBytes, long delayMillis, Set<String> problems) {}

    private final SwarmRun run;
    private final IncidentWorkload workload;
    private final Figures baseline;

    /** Measures a cluster that has had no fault. */
    RecoveryCheck(final SwarmRun run, final IncidentWorkload workload) {
        this.run = run;
        this.workload = workload;
        this.baseline = measure();
    }

    /** Measures until the figures are as before, and fails if a measurement that begins after the recovery time still differs. */
    void awaitRecovery() {
        final Duration deadline = run.cluster().elapsed().plus(run.timing.ofRounds(RECOVERY_TIME));
        while (run.cluster().elapsed().compareTo(deadline) < 0) {
            if (isAbout(measure(), baseline)) {
                return;
            }
        }
        final Figures figures = measure();
        final List<Figures> usual = measureTwin();
        if (usual.stream().noneMatch(other -> isAbout(figures, other))) {
            run.fail("the faults have left a trace, now=" + figures + " withoutFaults=" + usual);
        }
    }

    /** Age alone can change the figures, for example when the verifications of peers begin to expire. */
    private List<Figures> measureTwin() {
        final SwarmRun twin = new SwarmRun(run.seed, OptionalInt.of(run.settings.nodes()), run.variant);
        final IncidentWorkload twinWorkload = new IncidentWorkload(twin);
        twinWorkload.start();
        twinWorkload.activateAll();
        twin.cluster().run(run.cluster().elapsed());
        final RecoveryCheck check = new RecoveryCheck(twin, twinWorkload);
        return List.of(baseline, check.baseline, check.measure());
    }

    private boolean isAbout(final Figures figures, final Figures usual) {
        return figures.idleBytes <= TOLERANCE * usual.idleBytes
                && figures.delayMillis <= TOLERANCE * usual.delayMillis + delayMarginMillis()
                && usual.problems.containsAll(figures.problems);
    }

    /** A write may take another route through the tree, linger for longer, or wait for another round. */
    private long delayMarginMillis() {
        final VirtualNode first = run.members().get(0);
        final long hopMillis = run.members().stream()
                .mapToLong(node -> run.links.latencyMillis(first, node))
                .max()
                .orElseThrow();
        return SwarmRun.STEP.toMillis()
                + 2 * hopMillis
                + run.settings.writeLinger().toMillis()
                + (run.settings.immediateSends()
                        ? 0
                        : 2 * run.timing.intervals().tick().toMillis());
    }

    private Figures measure() {
        final long bytes = IdleTraffic.median(
                LongStream.range(0, SAMPLES).map(i -> idleBytes()).toArray());
        final long millis = IdleTraffic.median(
                IntStream.range(0, SAMPLES).mapToLong(this::delayMillis).toArray());
        workload.quorum.onStep();
        return new Figures(
                bytes,
                millis,
                run.members().stream()
                        .flatMap(node -> node.gossiper().health().problems().stream())
                        .map(NodeHealth.Problem::code)
                        .filter(code -> !LASTING_PROBLEMS.contains(code))
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    private long idleBytes() {
        final long before = IdleTraffic.bytesSent(run.cluster());
        run.cluster().run(run.timing.intervals().probeInterval().multipliedBy(PROBES_PER_SAMPLE));
        return IdleTraffic.bytesSent(run.cluster()) - before;
    }

    /** Returns the time until all nodes have the last of some writes in quick succession. */
    private long delayMillis(final int sample) {
        final VirtualNode writer = run.members().get(sample % run.settings.nodes());
        for (int i = 1; i < WRITES_PER_SAMPLE; i++) {
            workload.write(writer);
            run.cluster().run(SwarmRun.STEP);
        }
        final long number = workload.write(writer);
        return run.cluster()
                .runUntil(
                        () -> run.cluster().views().allHold(writer.id().value(), IncidentWorkload.NUMBER, number),
                        run.timing.ofRounds(RECOVERY_TIME))
                .orElseThrow(() -> new AssertionError("a write of " + writer.id() + " has not reached all nodes"))
                .toMillis();
    }
}

package io.gossip.sim.swarm;

import io.gossip.spi.Arguments;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Function;

/** Runs seeds of the swarm test. Immutable, so several threads may run seeds at once. */
public final class Swarm {
    private static final String COMMAND = "./gossip sim --scenario swarm";
    private static final String DEFAULT_REPLAY = COMMAND + " --seed ";

    private final List<Function<SwarmRun, Workload>> workloads;
    private final String replayCommand;
    private final OptionalInt nodes;

    private Swarm(
            final List<Function<SwarmRun, Workload>> workloads, final String replayCommand, final OptionalInt nodes) {
        this.workloads = List.copyOf(workloads);
        this.replayCommand = replayCommand;
        this.nodes = nodes;
    }

    /** {@return the test that {@code gossip sim --scenario swarm} runs} */
    public static Swarm standard() {
        return new Swarm(
                List.of(
                        RegionFaults::new,
                        MemoryFaults::new,
                        MembershipCheck::new,
                        RecordWorkload::new,
                        EventWorkload::new,
                        ListenerWorkload::new,
                        TransitionWorkload::following),
                DEFAULT_REPLAY,
                OptionalInt.empty());
    }

    /** {@return a test with the same faults that checks only membership, as a basis for other workloads} */
    public static Swarm withoutWrites() {
        return new Swarm(List.of(MembershipCheck::new), "seed ", OptionalInt.empty());
    }

    /** {@return this test with a further workload, which is created anew for each run} */
    public Swarm with(final Function<SwarmRun, Workload> workload) {
        final List<Function<SwarmRun, Workload>> all = new ArrayList<>(workloads);
        all.add(Arguments.notNull(workload, "workload"));
        return new Swarm(all, replayCommand, nodes);
    }

    /** {@return this test with the command that a failure prints, to which the seed is appended} */
    public Swarm replayedBy(final String command) {
        return new Swarm(workloads, Arguments.notNull(command, "command"), nodes);
    }

    /**
     * Returns this test with a fixed number of initial members, instead of the 2 to 12 that a seed draws.
     *
     * @throws io.gossip.InvalidValueException if the count is less than 2
     */
    public Swarm withNodes(final int count) {
        Arguments.inRange(count, 2, Integer.MAX_VALUE, "count");
        return new Swarm(workloads, replayCommand, OptionalInt.of(count));
    }

    /**
     * Runs one seed.
     *
     * @return the hash of the run's trace
     * @throws AssertionError if a check fails; the message has the violation, the schedule and the command that replays it
     */
    public long run(final long seed) {
        final SwarmRun run = new SwarmRun(seed, nodes);
        try {
            new SwarmDriver(
                            run,
                            workloads.stream()
                                    .map(factory -> factory.apply(run))
                                    .toList())
                    .run();
            return run.cluster().traceHash();
        } catch (final AssertionError | RuntimeException e) {
            throw new AssertionError(
                    "seed " + seed + " failed at " + run.cluster().elapsed().toMillis() + " ms in phase " + run.phase()
                            + ": " + (e instanceof AssertionError ? e.getMessage() : e.toString())
                            + "\n  " + String.join("\n  ", run.schedule) + "\nReplay with: " + replayCommand() + seed,
                    e);
        }
    }

    private String replayCommand() {
        return nodes.isPresent() && replayCommand.equals(DEFAULT_REPLAY)
                ? COMMAND + " --nodes " + nodes.getAsInt() + " --seed "
                : replayCommand;
    }
}

package io.gossip.sim.swarm;

import io.gossip.InvalidValueException;
import io.gossip.spi.Arguments;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Function;

/** Runs seeds of the swarm test. Immutable, so several threads may run seeds at once. */
public final class Swarm {
    private static final String COMMAND = "./gossip sim --scenario swarm";
    private static final String DEFAULT_REPLAY = COMMAND + " --seed ";

    /** The phases check all pairs of members many times a second, so a larger layout ends after its incidents. */
    private static final int MAX_NODES_IN_LIGHT_PHASES = 20;

    /** Applies only while all workloads are known to count their operations. */
    private static final Function<SwarmRun, Workload> STANDARD_BOUND = PacketCheck::new;

    private final List<Function<SwarmRun, Workload>> workloads;
    private final String replayCommand;
    private final OptionalInt nodes;
    private final Variant variant;
    private final boolean hasFinalChecks;

    private Swarm(
            final List<Function<SwarmRun, Workload>> workloads,
            final String replayCommand,
            final OptionalInt nodes,
            final Variant variant,
            final boolean hasFinalChecks) {
        this.variant = variant;
        this.hasFinalChecks = hasFinalChecks;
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
                        StreamFaults::new,
                        MembershipCheck::new,
                        RecordWorkload::new,
                        EventWorkload::new,
                        ListenerWorkload::new,
                        TransitionWorkload::following,
                        STANDARD_BOUND),
                DEFAULT_REPLAY,
                OptionalInt.empty(),
                Variant.PLAIN,
                true);
    }

    /** {@return a test with the same faults that checks only membership, as a basis for other workloads} */
    public static Swarm withoutWrites() {
        return new Swarm(List.of(MembershipCheck::new), "seed ", OptionalInt.empty(), Variant.PLAIN, true);
    }

    /** {@return this test with a further workload, which is created anew for each run} */
    public Swarm with(final Function<SwarmRun, Workload> workload) {
        final List<Function<SwarmRun, Workload>> all = new ArrayList<>(workloads);
        all.remove(STANDARD_BOUND);
        all.add(Arguments.notNull(workload, "workload"));
        return new Swarm(all, replayCommand, nodes, variant, hasFinalChecks);
    }

    /** {@return this test with the command that a failure prints, to which the seed is appended} */
    public Swarm replayedBy(final String command) {
        return new Swarm(workloads, Arguments.notNull(command, "command"), nodes, variant, hasFinalChecks);
    }

    /**
     * Returns this test with a fixed number of initial members, instead of the 2 to 12 that a seed draws.
     *
     * @throws io.gossip.InvalidValueException if the count is less than 2
     */
    public Swarm withNodes(final int count) {
        Arguments.inRange(count, 2, Integer.MAX_VALUE, "count");
        return new Swarm(workloads, replayCommand, OptionalInt.of(count), variant, hasFinalChecks);
    }

    /**
     * {@return this test with clusters that have a past} Each seed first plays rollouts, kills and outages for several shortened retention
     * times, and compares the cluster with a new one. The workloads are created afterwards, and should use {@link SwarmRun#members}.
     */
    public Swarm aged() {
        return as(Variant.AGED);
    }

    /**
     * Returns this test with the settings and layouts of real deployments: any timers, long round trips, few quorum members, onlookers and
     * several sites. Each seed first plays single incidents, which must not disturb the other nodes and must leave no trace. The onlookers then
     * leave, and the workloads are created. They should use {@link SwarmRun#members}, and derive their timeouts from {@link
     * SwarmRun#progressTimeout}. {@link #withoutWrites} without further workloads also draws low limits and up to 120 nodes,
     * and with more than 20 nodes it ends after the incidents.
     *
     * @throws io.gossip.InvalidValueException if this test is {@link #aged}
     */
    public Swarm deployed() {
        return as(Variant.DEPLOYED);
    }

    private Swarm as(final Variant next) {
        if (variant != Variant.PLAIN && variant != next) {
            throw new InvalidValueException("a swarm test cannot be both aged and deployed; run two tests");
        }
        return new Swarm(workloads, replayCommand, nodes, next, hasFinalChecks);
    }

    /** {@return this test without the final checks of idle traffic and of the quorum under cuts} They take most of a light run's time. */
    public Swarm withoutFinalChecks() {
        return new Swarm(workloads, replayCommand, nodes, variant, false);
    }

    /**
     * {@return this test with a bound on the packets that each node sends in each second} All workloads must call {@link
     * SwarmRun#countOperations}. The standard test has this bound until a workload is added to it.
     */
    public Swarm withPacketBound() {
        return with(run -> new PacketCheck(run));
    }

    /**
     * Runs one seed.
     *
     * @return the hash of the run's trace
     * @throws AssertionError if a check fails; the message has the violation, the schedule and the command that replays it
     */
    public long run(final long seed) {
        final boolean isLight = variant == Variant.DEPLOYED && workloads.size() == 1;
        final SwarmRun run = new SwarmRun(seed, nodes, isLight ? Variant.DEPLOYED_LIGHT : variant);
        boolean isInPast = true;
        try {
            if (variant == Variant.AGED) {
                new Past(run).play();
            } else if (variant == Variant.DEPLOYED) {
                new Incidents(run).play();
            }
            isInPast = false;
            if (!isLight || run.settings.nodes() <= MAX_NODES_IN_LIGHT_PHASES) {
                runPhases(run);
            }
            return run.cluster().traceHash();
        } catch (final AssertionError | RuntimeException e) {
            throw new AssertionError(
                    "seed " + seed + " failed at " + run.cluster().elapsed().toMillis() + " ms in "
                            + (isInPast ? "its past" : "phase " + run.phase())
                            + ": " + (e instanceof AssertionError ? e.getMessage() : e.toString())
                            + "\n  " + String.join("\n  ", run.schedule) + "\nReplay with: " + replayCommand()
                            + run.streams.seed(),
                    e);
        }
    }

    private void runPhases(final SwarmRun run) {
        final SwarmDriver driver = new SwarmDriver(
                run, workloads.stream().map(factory -> factory.apply(run)).toList());
        driver.run();
        if (hasFinalChecks) {
            driver.runFinalChecks();
        }
    }

    private String replayCommand() {
        return replayCommand.equals(DEFAULT_REPLAY)
                ? COMMAND + (variant == Variant.AGED ? " --aged" : variant.isDeployed() ? " --deployed" : "")
                        + (nodes.isPresent() ? " --nodes " + nodes.getAsInt() : "") + " --seed "
                : replayCommand;
    }
}

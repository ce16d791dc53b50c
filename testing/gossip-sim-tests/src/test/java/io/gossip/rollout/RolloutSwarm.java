package io.gossip.rollout;

import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.time.RandomStreams;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/** Rolls a random row of the {@link SettingTable} forward and back, while one fault strikes one node at a random time. */
public final class RolloutSwarm {
    private static final int MAX_FAULT_MS = 40_000;

    /** A lease that was not renewed during the fault may expire this much later. */
    private static final Duration AFTERMATH = Duration.ofSeconds(10);

    private final Operator operator;
    private final String victim;
    private final Fault fault;
    private final Duration begin;
    private final Duration length;
    /** Null until the fault has begun. */
    private Duration end;

    private boolean isRepaired;

    private record Fault(String name, Runnable inject, Runnable repair) {}

    private RolloutSwarm(
            final Operator operator, final LinkModel link, final Duration span, final RandomGenerator random) {
        this.operator = operator;
        final int index = random.nextInt(4);
        victim = "n" + index;
        final String peer = "n" + (index + random.nextInt(1, 4)) % 4;
        final VirtualCluster cluster = operator.cluster;
        final List<Fault> faults = List.of(
                new Fault("crash", () -> operator.kill(victim), () -> operator.startAgain(victim)),
                new Fault("pause", () -> cluster.pause(victim), () -> cluster.resume(victim)),
                new Fault("isolation", () -> cluster.partition(victim), cluster::heal),
                new Fault("partition with " + peer, () -> cluster.partition(victim, peer), cluster::heal),
                new Fault("cut to " + peer, () -> cluster.cut(victim, peer), () -> cluster.mend(victim, peer)),
                new Fault(
                        "no UDP to " + peer,
                        () -> cluster.cutDatagrams(victim, peer),
                        () -> cluster.mendDatagrams(victim, peer)),
                new Fault(
                        "no TCP to " + peer,
                        () -> cluster.cutStreams(victim, peer),
                        () -> cluster.mendStreams(victim, peer)),
                new Fault("loss", () -> cluster.link(victim, link.withLoss(0.3)), () -> cluster.link(victim, link)));
        fault = faults.get(random.nextInt(faults.size()));
        begin = cluster.elapsed().plusMillis(random.nextLong(span.toMillis()));
        length = Duration.ofMillis(random.nextInt(500, MAX_FAULT_MS));
    }

    /** Runs one seed, and throws an {@link AssertionError} if it fails. */
    public static void run(final long seed, final String replayCommand) {
        final RandomStreams streams = new RandomStreams(seed);
        final RandomGenerator random = streams.stream("rollout");
        final SettingTable.Row row = SettingTable.ROLLED.get(random.nextInt(SettingTable.ROLLED.size()));
        final LinkModel link =
                random.nextBoolean() ? LinkModel.lan() : LinkModel.fixed(Duration.ofMillis(random.nextInt(1, 30)));
        final Operator operator = new Operator(seed);
        operator.cluster.link(link);
        operator.common = random.nextBoolean() ? Settings.DURABLE : Settings.NONE;
        operator.downtime = Duration.ofMillis(random.nextInt(100, 10_000));
        // After a partition, a member can take half a minute to be found again.
        operator.timeout = operator.timeout.plusMillis(MAX_FAULT_MS).plusSeconds(30);
        final int restarts = 2 * Operator.FOUR.size() * (row.stages().size() - 1);
        try {
            row.start(operator);
            final RolloutSwarm swarm = new RolloutSwarm(
                    operator, link, operator.downtime.plusSeconds(2).multipliedBy(restarts), random);
            operator.fault = swarm::pollFault;
            row.rollForwardAndBack(operator);
            operator.await("the fault ends", () -> swarm.isRepaired && !swarm.pollFault());
            operator.verify();
        } catch (final AssertionError | RuntimeException e) {
            throw new AssertionError(
                    "seed=" + seed + " setting=" + row + ": " + e.getMessage() + "\n" + replayCommand + streams.seed(),
                    e);
        }
    }

    private boolean pollFault() {
        final Duration now = operator.cluster.elapsed();
        if (end == null
                && now.compareTo(begin) >= 0
                && operator.cluster.node(victim).isRunning()) {
            end = now.plus(length);
            operator.note(victim + ": " + fault.name);
            fault.inject.run();
        } else if (end != null && !isRepaired && now.compareTo(end) >= 0) {
            isRepaired = true;
            end = now;
            operator.note("repair");
            fault.repair.run();
        }
        return end != null && now.compareTo(end.plus(AFTERMATH)) < 0;
    }
}

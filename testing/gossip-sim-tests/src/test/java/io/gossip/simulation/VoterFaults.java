package io.gossip.simulation;

import io.gossip.GossipStore;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.swarm.Phase;
import io.gossip.sim.swarm.SwarmRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Restarts the voters of a swarm run with and without disks, and steps their wall clocks in both directions while they run and while they are
 * down. In most runs only a minority of the voters lacks a disk or has a clock that jumps ahead, so that reservations must survive.
 */
final class VoterFaults {
    private static final List<Duration> STEPS = List.of(
            Duration.ofSeconds(2),
            Duration.ofSeconds(40),
            Duration.ofMinutes(12),
            Duration.ofHours(5),
            Duration.ofDays(3));
    /** The first leases are granted by then. */
    private static final Duration QUIET_TIME = Duration.ofSeconds(5);

    private static final int STEPS_PER_FAULT = 80;
    /** Less than the smallest step, and more than the drift between two steps of the run. */
    private static final long JUMP_MS = 500;

    private final SwarmRun run;
    private final RandomGenerator random;
    private final Consumer<VirtualNode> onRestarted;
    private final List<Machine> machines = new ArrayList<>();
    private final boolean isEnabled;
    private boolean hasLostDisk;
    private int restarts;

    private static final class Machine {
        private final VirtualNode node;
        private final boolean hasDisk;
        private final boolean mayJumpAhead;
        /** That of the present or the last process. */
        private GossipStore store;

        private long clockOffsetMs;
        private boolean hasJumpedAhead;
        private boolean isKilled;
        /** The number of the last restart in which it may have lost or shortened its reservations, or 0. */
        private int lastDamage;

        Machine(final VirtualNode node, final boolean hasDisk, final boolean mayJumpAhead) {
            this.node = node;
            this.hasDisk = hasDisk;
            this.mayJumpAhead = mayJumpAhead;
        }
    }

    /** The callback receives each voter that this object has restarted. */
    VoterFaults(final SwarmRun run, final List<String> voters, final Consumer<VirtualNode> onRestarted) {
        this.run = run;
        this.random = run.random("voters");
        this.onRestarted = onRestarted;
        this.isEnabled = random.nextInt(6) > 0;
        final int unreliable = random.nextInt(3) == 0 ? voters.size() : voters.size() / 2;
        final boolean haveAllDisks = random.nextBoolean();
        for (int i = 0; i < voters.size(); i++) {
            machines.add(
                    new Machine(run.cluster().node(voters.get(i)), haveAllDisks || i >= unreliable, i < unreliable));
        }
        run.note(
                "voter faults " + isEnabled + ", unreliable voters " + unreliable + ", all have disks " + haveAllDisks);
    }

    /** Gives a new process of a voter what its disk holds. Must be called before the process opens its duties. */
    void onNodeStarted(final VirtualNode node) {
        for (final Machine machine : machines) {
            if (machine.node.equals(node)) {
                observeClock(machine);
                if (machine.store != null) {
                    recover(machine);
                }
                machine.store = node.store();
                machine.hasJumpedAhead = false;
                machine.isKilled = false;
            }
        }
    }

    private void recover(final Machine machine) {
        restarts++;
        if (machine.hasDisk) {
            VoterDisk.of(machine.store).loadInto(machine.node.store());
        }
        hasLostDisk |= !machine.hasDisk;
        machine.lastDamage = machine.hasDisk && !machine.hasJumpedAhead ? machine.lastDamage : restarts;
    }

    /** The swarm's own faults step clocks too. */
    private void observeClock(final Machine machine) {
        final long offsetMs = machine.node.epochMs() - run.cluster().elapsed().toMillis();
        machine.hasJumpedAhead |= offsetMs - machine.clockOffsetMs > JUMP_MS;
        machine.clockOffsetMs = offsetMs;
    }

    void onStep() {
        machines.forEach(this::observeClock);
        if (!isEnabled || run.phase() != Phase.FAULTS) {
            return;
        }
        for (final Machine machine : machines) {
            if (machine.isKilled && random.nextInt(20) == 0) {
                run.note("restart the voter " + machine.node.id() + ", disk " + machine.hasDisk);
                run.cluster().restart(machine.node.id().value());
                onRestarted.accept(machine.node);
            }
        }
        if (run.timeInPhase().compareTo(QUIET_TIME) > 0 && random.nextInt(STEPS_PER_FAULT) == 0) {
            disturb(machines.get(random.nextInt(machines.size())));
        }
    }

    private void disturb(final Machine machine) {
        final String id = machine.node.id().value();
        if (run.isUsable(machine.node) && random.nextInt(4) > 0) {
            run.note("crash the voter " + id);
            run.cluster().crash(id);
            machine.isKilled = true;
        }
        if (machine.mayJumpAhead || random.nextInt(3) == 0) {
            final Duration size = STEPS.get(random.nextInt(STEPS.size()));
            final Duration step = machine.mayJumpAhead && random.nextInt(3) > 0 ? size : size.negated();
            run.note("step the clock of the voter " + id + " by " + step);
            run.cluster().stepClock(id, step);
            observeClock(machine);
        }
    }

    /** Returns whether a voter has restarted without its disk. */
    boolean hasLostDisk() {
        return hasLostDisk;
    }

    /** Returns the number of restarts of voters so far. */
    int restarts() {
        return restarts;
    }

    /** Returns whether a majority has kept its disk and its time in all restarts after the given number of them. */
    boolean isMajorityIntactSince(final int earlierRestarts) {
        return machines.stream()
                        .filter(one -> one.lastDamage <= earlierRestarts)
                        .count()
                > machines.size() / 2;
    }

    /** Returns whether every voter has stored a reservation with this token. */
    boolean haveAllStored(final long token) {
        return machines.stream().allMatch(one -> VoterDisk.of(one.store).hasReservation(token));
    }
}

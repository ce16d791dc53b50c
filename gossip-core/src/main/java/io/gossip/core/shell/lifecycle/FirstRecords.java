package io.gossip.core.shell.lifecycle;

import io.gossip.Gossiper;
import io.gossip.LifecycleException;
import io.gossip.NodeHealth;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.core.join.JoinProgress.Stage;
import io.gossip.core.monitoring.health.HealthEvaluator;
import io.gossip.core.node.NodeMemory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Reports a node as not ready until it has the first records of the members that it found when it joined. Thread-safe. */
public final class FirstRecords implements Supplier<NodeHealth> {
    private final NodeMemory memory;
    private final Lifecycle lifecycle;
    private final Supplier<NodeHealth> health;
    private final long timeoutNs;

    /** When the wait for the records began. After the timeout, copies count without their owners' confirmation. */
    private volatile long waitStartNs;

    /** The run whose start has finished waiting for its seeds, or null. */
    private volatile NodeRunner joined;

    /** The run that has had its records. Members that join afterwards do not affect its readiness. */
    private volatile NodeRunner satisfied;

    /** Creates a check that restricts the readiness which {@code health} reports. */
    FirstRecords(
            final NodeMemory memory,
            final Lifecycle lifecycle,
            final Supplier<NodeHealth> health,
            final Duration timeout) {
        this.memory = memory;
        this.lifecycle = lifecycle;
        this.health = health;
        this.timeoutNs = timeout.toNanos();
    }

    /**
     * Implements {@link Gossiper#awaitRecords}. The owners are asked for their versions only when all records have arrived, so that their
     * answers neither queue behind the download nor start a second one.
     *
     * @param sharesThread whether the waiting thread may also have to drive a peer, in which case copies suffice
     */
    public static boolean await(
            final Gossiper node,
            final NodeMemory memory,
            final BooleanSupplier haveArrived,
            final BooleanSupplier sharesThread,
            final Duration timeout) {
        final AtomicBoolean hadRecords = new AtomicBoolean();
        try {
            node.await(
                    store -> {
                        if (!haveArrived.getAsBoolean()) {
                            return false;
                        }
                        hadRecords.set(true);
                        return timeout.isZero()
                                || sharesThread.getAsBoolean()
                                || memory.membersWithoutConfirmedRecord().isEmpty();
                    },
                    timeout);
        } catch (final LifecycleException e) {
            // A callback in a simulation cannot wait for the owners.
            if (!hadRecords.get()) {
                throw e;
            }
        }
        return hadRecords.get();
    }

    /** Returns the result of {@link io.gossip.Gossiper#awaitRecords} without waiting. */
    public static boolean haveArrived(final NodeMemory memory) {
        return haveArrived(memory, memory.joinStage());
    }

    /** Does the same for a run in a real process. */
    public static boolean haveArrived(final NodeMemory memory, final NodeRunner run) {
        return haveArrived(memory, stageOf(memory, run));
    }

    private static boolean haveArrived(final NodeMemory memory, final Stage stage) {
        return (stage == Stage.ALONE || stage == Stage.COMPLETE)
                && memory.membersWithoutRecord().isEmpty();
    }

    private static Stage stageOf(final NodeMemory memory, final NodeRunner run) {
        // Read first, because a join leaves the queue after it has changed the stage.
        final boolean hasQueuedJoin = run.hasQueuedJoin();
        final Stage stage = memory.joinStage();
        return stage == Stage.ALONE && hasQueuedJoin ? Stage.CONTACTING : stage;
    }

    /** Notes that the start of a run has finished waiting for its seeds. */
    void onJoinEnded(final NodeRunner run) {
        waitStartNs = System.nanoTime();
        joined = run;
    }

    /** Returns whether a run has had its records, or has reached no member that could send any. */
    boolean isSettled(final NodeRunner run) {
        if (satisfied == run) {
            return true;
        }
        if (joined != run) {
            return false;
        }
        final boolean isUp = memory.store().selfStatus() == NodeStatus.UP;
        final Stage stage = stageOf(memory, run);
        // The view shows the first peer a moment before the stage changes, so the records count in earlier stages too.
        if (stage == Stage.LEARNING || (stage != Stage.OFFLINE && !missing().isEmpty())) {
            return false;
        }
        // A lone node without a quorum has yet to find the members that it expects.
        if (stage == Stage.COMPLETE || (stage == Stage.ALONE && isUp)) {
            satisfied = run;
        } else {
            waitStartNs = System.nanoTime();
        }
        return true;
    }

    private List<NodeId> missing() {
        final List<NodeId> missing = memory.membersWithoutRecord();
        return missing.isEmpty() && System.nanoTime() - waitStartNs < timeoutNs && !lifecycle.mayShareThreadWithPeer()
                ? memory.membersWithoutConfirmedRecord()
                : missing;
    }

    @Override
    public NodeHealth get() {
        final NodeHealth own = health.get();
        final NodeRunner run = lifecycle.runningOrNull();
        if (!own.ready() || (run != null && isSettled(run))) {
            return own;
        }
        return new NodeHealth(own.live(), false, HealthEvaluator.NOT_READY + reason() + '.', own.problems());
    }

    private String reason() {
        final List<NodeId> missing = missing();
        if (missing.isEmpty()) {
            return "this node is joining, and does not know all members yet; wait";
        }
        final String others = missing.size() == 1 ? "" : " and " + (missing.size() - 1) + " more";
        return "the values of " + missing.get(0) + others
                + " have not arrived yet; wait, and if this lasts, check the problems of this node";
    }
}

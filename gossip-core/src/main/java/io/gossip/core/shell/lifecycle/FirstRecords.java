package io.gossip.core.shell.lifecycle;

import io.gossip.NodeHealth;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.core.join.JoinProgress.Stage;
import io.gossip.core.monitoring.health.HealthEvaluator;
import io.gossip.core.node.NodeMemory;
import java.util.List;
import java.util.function.Supplier;

/** Reports a node as not ready until it has the first records of the members that it found when it joined. Thread-safe. */
public final class FirstRecords implements Supplier<NodeHealth> {
    private final NodeMemory memory;
    private final Lifecycle lifecycle;
    private final Supplier<NodeHealth> health;

    /** The run whose start has finished waiting for its seeds, or null. */
    private volatile NodeRunner joined;

    /** The run that has had its records. Members that join afterwards do not affect its readiness. */
    private volatile NodeRunner satisfied;

    /** Creates a check that restricts the readiness which {@code health} reports. */
    FirstRecords(final NodeMemory memory, final Lifecycle lifecycle, final Supplier<NodeHealth> health) {
        this.memory = memory;
        this.lifecycle = lifecycle;
        this.health = health;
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
        if (haveArrived(memory, stage)) {
            // A lone node without a quorum has yet to find the members that it expects.
            if (isUp || stage == Stage.COMPLETE) {
                satisfied = run;
            }
            return true;
        }
        // The view shows the first peer a moment before the stage changes.
        return stage == Stage.OFFLINE
                || (stage == Stage.CONTACTING && memory.membersWithoutRecord().isEmpty());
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
        final List<NodeId> missing = memory.membersWithoutRecord();
        if (missing.isEmpty()) {
            return "this node is joining, and does not know all members yet; wait";
        }
        final String others = missing.size() == 1 ? "" : " and " + (missing.size() - 1) + " more";
        return "the values of " + missing.get(0) + others
                + " have not arrived yet; wait, and if this lasts, check the problems of this node";
    }
}

package io.gossip.sim.experiment;

import io.gossip.Generation;
import io.gossip.GossipEvent;
import io.gossip.NodeId;
import io.gossip.sim.ClusterListener;
import io.gossip.sim.ObservedEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Judges what nodes tell of each other by what was really done to them. */
final class Jury implements ClusterListener {
    /** What was done to a node last. */
    private static final class Fault {
        private final Duration since;
        /** The life that it ended; null when the node lived on. */
        private final Generation endedLife;

        private boolean isOver;
        private boolean isTold;

        private Fault(final Duration since, final Generation endedLife) {
            this.since = since;
            this.endedLife = endedLife;
        }

        /** Who was slow or cut off once stays suspect for the rest of a run; who was started again is as good as new. */
        private boolean isHealed() {
            return isOver && endedLife != null;
        }
    }

    private final Map<NodeId, Fault> faults = new HashMap<>();
    private final List<Duration> detections = new ArrayList<>();
    private final List<Duration> firstDetections = new ArrayList<>();
    private Set<NodeId> island = Set.of();
    private boolean isSitting;
    private int faultCount;
    private long falsePositives;
    private long falsePositivesAtHealthy;
    private long suspicionsAtHealthy;

    /** Counts from now on. */
    void sit() {
        isSitting = true;
    }

    /** @param endedLife the life that ends by it, null when none does */
    void onFault(final NodeId node, final Duration at, final Generation endedLife) {
        faults.put(node, new Fault(at, endedLife));
        faultCount++;
    }

    void onFaultOver(final NodeId node) {
        faults.get(node).isOver = true;
    }

    /** Nodes on this side and the others cannot but take each other for dead; empty: no more. */
    void onSeparated(final Set<NodeId> side) {
        island = side;
    }

    @Override
    public void onEvent(final NodeId observer, final ObservedEvent seen) {
        final NodeId subject = seen.event().node();
        if (!isSitting || island.contains(observer) != island.contains(subject)) {
            return;
        }
        if (seen.event() instanceof GossipEvent.MemberFailed failed) {
            onFailed(isHealthy(observer), failed, seen.at());
        } else if (seen.event() instanceof GossipEvent.MemberSuspected && isHealthy(observer) && isHealthy(subject)) {
            suspicionsAtHealthy++;
        }
    }

    private boolean isHealthy(final NodeId node) {
        final Fault fault = faults.get(node);
        return fault == null || fault.isHealed();
    }

    private void onFailed(final boolean isAtHealthy, final GossipEvent.MemberFailed failed, final Duration at) {
        final Fault fault = faults.get(failed.node());
        if (fault == null
                || fault.isHealed()
                        && !fault.endedLife.equals(failed.incarnation().generation())) {
            falsePositives++;
            falsePositivesAtHealthy += isAtHealthy ? 1 : 0;
        } else if (!fault.isOver && isAtHealthy) {
            final Duration took = at.minus(fault.since);
            detections.add(took);
            if (!fault.isTold) {
                fault.isTold = true;
                firstDetections.add(took);
            }
        }
    }

    Verdicts verdicts() {
        return new Verdicts(
                detections.stream().sorted().toList(),
                firstDetections.stream().sorted().toList(),
                faultCount,
                falsePositives,
                falsePositivesAtHealthy,
                suspicionsAtHealthy);
    }
}

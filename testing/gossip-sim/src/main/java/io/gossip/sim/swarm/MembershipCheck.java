package io.gossip.sim.swarm;

import io.gossip.ClusterView;
import io.gossip.GossipEvent;
import io.gossip.NodeStatus;
import io.gossip.sim.ObservedEvent;
import io.gossip.sim.VirtualNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Checks that repaired members see each other as up, and that a generation that has left never returns. */
record MembershipCheck(SwarmRun run) implements Workload {
    /** The delay that bulk transfers can cause on an overloaded link. */
    private static final Duration LONGEST_QUEUE = Duration.ofMillis(500);

    /** Describes a repaired member that another one does not see as up. */
    static Optional<String> findMissing(final SwarmRun run) {
        for (final VirtualNode observer : run.repaired()) {
            final ClusterView view = observer.store().view();
            for (final VirtualNode member : run.repaired()) {
                if (!member.equals(observer) && !isUp(view, member)) {
                    return Optional.of(observer.id() + " does not see " + member.id() + " as up");
                }
            }
        }
        return Optional.empty();
    }

    /** An entry with another address stands for another process with the member's id, whose end the observer has not noticed yet. */
    static boolean isUp(final ClusterView view, final VirtualNode member) {
        final ClusterView.Member entry = view.members().get(member.id());
        return entry != null
                && entry.status() == NodeStatus.UP
                && entry.address().equals(Optional.of(member.address()));
    }

    @Override
    public void onStep() {
        if ((run.phase() == Phase.PROGRESS || run.phase() == Phase.DRAIN)
                && run.timeInPhase().toMillis() % 100 < SwarmRun.STEP.toMillis()) {
            findMissing(run).filter(missing -> !mayQueuesOutlastSuspicions()).ifPresent(run::fail);
        }
    }

    /** A suspicion waits for late answers at most until its longest timeout, which timers below all presets make shorter than a queue. */
    private boolean mayQueuesOutlastSuspicions() {
        return run.timing.longestSuspicion(run.members().size()).compareTo(LONGEST_QUEUE) < 0
                && run.members().stream().anyMatch(node -> run.areWritesExceeding(node, node));
    }

    @Override
    public void onEnd() {
        for (final VirtualNode observer : run.cluster().nodes()) {
            final Map<String, Long> departedNs = new HashMap<>();
            for (final ObservedEvent seen : observer.events()) {
                final String subject = seen.life() + "/" + seen.event().node() + "/";
                if (seen.event() instanceof GossipEvent.Snapshot) {
                    // A node that goes offline discards its members, as a restart does.
                    departedNs.clear();
                } else if (seen.event() instanceof GossipEvent.MemberLeft left) {
                    departedNs.put(subject + left.incarnation().generation(), seen.elapsedNs());
                } else if (seen.event() instanceof GossipEvent.MemberJoined joined
                        && isRemembered(
                                departedNs.get(subject + joined.incarnation().generation()), seen)) {
                    run.fail("a generation that had left has returned on " + observer.id() + ": " + joined);
                }
            }
        }
    }

    /** The retention can be shorter than the life of a delayed packet in a deployed run, and than the outage of a member that gave notice. */
    private boolean isRemembered(final Long departedNsOrNull, final ObservedEvent seen) {
        final boolean mayOutlastRetention =
                run.variant.isDeployed() || run.withNotice.contains(seen.event().node());
        return departedNsOrNull != null
                && (!mayOutlastRetention
                        || seen.elapsedNs() - departedNsOrNull
                                < run.settings.retention().forgetAfter().toNanos());
    }
}

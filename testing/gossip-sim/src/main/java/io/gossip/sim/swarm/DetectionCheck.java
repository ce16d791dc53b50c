package io.gossip.sim.swarm;

import io.gossip.GossipEvent;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.sim.VirtualNode;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** Checks that no workload delays failure detection unless it overloads a link, and that a process that was never paused reports no stall. */
final class DetectionCheck implements Workload {
    private static final Duration WARM_UP = Duration.ofSeconds(3);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    /** Twice the documented time on a local network, because paths may be long and a small cluster lacks confirmations. */
    private static final Duration TIMEOUT = Duration.ofSeconds(6);

    /** After a late answer of any member, a suspicion waits this long for a second one, which would show a queue. */
    private static final Duration QUEUE_WAIT = Duration.ofSeconds(2);
    /** The bytes that a member sends within this time may be a single burst. */
    private static final Duration LOAD_INTERVAL = Duration.ofSeconds(1);
    /** An answer that has waited this long in a queue is late. */
    private static final Duration LATE = Duration.ofMillis(250);

    /** The check of a remote member doubles at most this often, and one doubling is forgiven each minute. */
    private static final int MAX_DOUBLINGS = 3;

    private final SwarmRun run;

    DetectionCheck(final SwarmRun run) {
        this.run = run;
    }

    @Override
    public void onStep() {
        for (final VirtualNode node : run.members()) {
            if (node.isRunning() && node.node().counters().value(NodeCounter.STALLS) > 0 && !node.wasPaused()) {
                run.fail(node.id() + " reports a stall, although it was never paused");
            }
        }
    }

    /**
     * Freezes one member while the workloads run, before any other fault. Most seeds skip this, so that their faults strike a starting cluster.
     *
     * @param advance runs the cluster and the workloads for the given time
     */
    void checkDetectionTime(final Consumer<Duration> advance) {
        final RandomGenerator random = run.random("detection");
        if (random.nextInt(3) > 0) {
            return;
        }
        run.isMeasuringDetection = true;
        final long stallsBefore = stalls();
        advance.accept(WARM_UP);
        final VirtualNode frozen = Draw.oneOf(random, run.members());
        // A user's workload may inject faults of its own. A pause lengthens the timeouts of its node.
        if (run.isUsable(frozen) && stalls() == stallsBefore) {
            freezeUntilDown(frozen, advance);
        }
        run.isMeasuringDetection = false;
    }

    private long stalls() {
        return run.members().stream()
                .filter(VirtualNode::isRunning)
                .mapToLong(node -> node.node().counters().value(NodeCounter.STALLS))
                .sum();
    }

    /** Returns how much longer the check of a remote member takes because of the suspicions that it has refuted in the incidents. */
    private Duration backoff(final VirtualNode frozen) {
        if (!run.variant.isDeployed()) {
            return Duration.ZERO;
        }
        final long sinceNs = run.cluster().elapsed().minusMinutes(MAX_DOUBLINGS).toNanos();
        final long refutations = run.members().stream()
                .mapToLong(node -> run.cluster().events(node.id().value()).stream()
                        .filter(seen -> seen.elapsedNs() > sinceNs
                                && seen.event() instanceof GossipEvent.MemberRefuted refuted
                                && refuted.node().equals(frozen.id())
                                && refuted.incarnation().refutation() > 0)
                        .count())
                .max()
                .orElseThrow();
        final Duration check =
                run.timing.intervals().probeInterval().plusSeconds(1).plusMillis(run.timing.maxRoundTripMillis());
        return check.multipliedBy((1L << Math.min(MAX_DOUBLINGS, refutations)) - 1);
    }

    private void freezeUntilDown(final VirtualNode frozen, final Consumer<Duration> advance) {
        run.note("pause " + frozen.id() + " until it is DOWN");
        run.untouched.remove(frozen.id());
        run.cluster().pause(frozen.id().value());
        final List<Integer> processes = processes(frozen);
        final Duration timeout = run.timing.ofSuspicions(TIMEOUT).plus(backoff(frozen));
        final Map<NodeId, Long> sentBefore = bytesSent();
        Map<NodeId, Long> sentBeforeInterval = sentBefore;
        boolean hadQueue = false;
        Duration waited = Duration.ZERO;
        do {
            if (waited.compareTo(hadQueue ? timeout.plus(QUEUE_WAIT) : timeout) >= 0
                    && !mayAllWaitForAnswers(unaware(frozen), sentBefore, waited)) {
                run.fail(frozen.id() + " is still UP for " + unaware(frozen) + " after a pause of " + waited.toMillis()
                        + " ms");
            }
            advance.accept(POLL_INTERVAL);
            waited = waited.plus(POLL_INTERVAL);
            if (waited.toMillis() % LOAD_INTERVAL.toMillis() == 0) {
                for (final VirtualNode node : run.members()) {
                    hadQueue |= mayHaveDelayedAnswers(node, sentBeforeInterval);
                }
                sentBeforeInterval = bytesSent();
            }
        } while (!unaware(frozen).isEmpty() && frozen.isPaused() && processes.equals(processes(frozen)));
        if (frozen.isPaused()) {
            run.note("resume " + frozen.id());
            run.cluster().resume(frozen.id().value());
        }
    }

    /** A node whose link is overloaded waits for late answers, at most for the longest suspicion. */
    private boolean mayAllWaitForAnswers(
            final List<NodeId> observers, final Map<NodeId, Long> sentBefore, final Duration waited) {
        final Duration longest = run.timing.longestSuspicion(run.members().size());
        return waited.compareTo(run.timing.ofSuspicions(TIMEOUT).plus(longest)) < 0
                && observers.stream().allMatch(id -> isOverloaded(run.cluster().node(id.value()), sentBefore, waited));
    }

    /** A burst also queues on the link of its receiver, which may be the narrowest. */
    private boolean mayHaveDelayedAnswers(final VirtualNode sender, final Map<NodeId, Long> sentBefore) {
        final long sent = bytesSent(sender) - sentBefore.getOrDefault(sender.id(), 0L);
        return run.members().stream().anyMatch(node -> sent > capacity(node, LATE));
    }

    private boolean isOverloaded(final VirtualNode node, final Map<NodeId, Long> sentBefore, final Duration time) {
        return bytesSent(node) - sentBefore.getOrDefault(node.id(), 0L) > capacity(node, time) * 3 / 4;
    }

    private long capacity(final VirtualNode node, final Duration time) {
        return run.links.healthy(node).kilobits() * time.toMillis() / Byte.SIZE;
    }

    private Map<NodeId, Long> bytesSent() {
        return run.members().stream().collect(Collectors.toMap(VirtualNode::id, DetectionCheck::bytesSent));
    }

    private static long bytesSent(final VirtualNode node) {
        return node.traffic(Lane.BEST_EFFORT).plus(node.traffic(Lane.RELIABLE)).bytesSent();
    }

    /** Identifies the processes of the other members. If a workload stops or restarts one, the documented time does not apply. */
    private List<Integer> processes(final VirtualNode frozen) {
        return run.members().stream()
                .filter(node -> !node.equals(frozen))
                .map(node -> run.isUsable(node) ? node.life() : 0)
                .toList();
    }

    private List<NodeId> unaware(final VirtualNode frozen) {
        return run.members().stream()
                .filter(node ->
                        node.isLive() && MembershipCheck.isUp(node.store().view(), frozen))
                .map(VirtualNode::id)
                .toList();
    }
}

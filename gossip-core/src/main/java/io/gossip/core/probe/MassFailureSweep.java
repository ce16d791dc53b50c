package io.gossip.core.probe;

import io.gossip.GossipIntervals;
import io.gossip.core.flow.TrafficClass;
import io.gossip.core.membership.Member;
import io.gossip.core.task.TimedTask;
import io.gossip.core.wire.MemberState;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts checks of unsuspected members when many fail together, because the members that would have reported them may be gone too. If a
 * tenth of the members have failed, and at least three, all are checked, and again for as long as that finds more. Three failures, or
 * one late ack in a small cluster, start checks of a sample. Run by the {@link SuspicionVerifier}, on the protocol thread only.
 */
final class MassFailureSweep implements TimedTask {
    static final int MIN_FAILURES = 3;
    private static final int SAMPLE_SIZE = 16;
    /** Failures within this many probe intervals are assumed to have a common cause. */
    private static final int WINDOW_INTERVALS = 20;
    /** The acks of more checks would overflow this node's receive buffer. */
    private static final int MAX_STARTS_PER_STEP = 64;

    private final ProbeParts parts;
    private final CheckTable checks;
    private final long intervalNs;
    private final long stepNs;
    /** Members to check, taken from the end. */
    private final List<Member> queue = new ArrayList<>();

    private final List<Failure> failures = new ArrayList<>();
    private long nextStepNs = Long.MIN_VALUE;
    private long earliestSampleNs = Long.MIN_VALUE;
    private long earliestRoundNs = Long.MIN_VALUE;
    private long nextRoundNs = NEVER;

    /** A failure that this node has found itself. The hash also matches the member's next generation. */
    private record Failure(long memberHash, long atNs) {}

    MassFailureSweep(final GossipIntervals intervals, final ProbeParts parts, final CheckTable checks) {
        this.parts = parts;
        this.checks = checks;
        intervalNs = intervals.probeIntervalNs();
        stepNs = MemberCheck.stepNs(intervals);
    }

    /** Counts a member that a check has found silent or refusing connections. Members that are back no longer count. */
    void onFailure(final Member member, final long nowNs) {
        failures.removeIf(failure -> nowNs - failure.atNs > WINDOW_INTERVALS * intervalNs
                || failure.memberHash == member.hash()
                || isAlive(failure.memberHash));
        failures.add(new Failure(member.hash(), nowNs));
        if (!tryScheduleRound(failures.size(), nowNs)) {
            onLate(failures.size(), nowNs);
        }
    }

    /** Queues a sample if that many members being late at the same time is suspicious. */
    void onLate(final int count, final long nowNs) {
        final boolean isSuspicious =
                count >= MIN_FAILURES || (count > 0 && parts.table().presentCount() <= SAMPLE_SIZE);
        if (isSuspicious && nowNs >= earliestSampleNs) {
            earliestSampleNs = nowNs + 2 * intervalNs;
            final List<Member> peers = parts.table().peers();
            // Each node starts at a different member, so the samples together cover the cluster.
            final int first = peers.isEmpty()
                    ? 0
                    : (int) Long.remainderUnsigned(parts.self().hash(), peers.size());
            for (int i = 0; i < Math.min(SAMPLE_SIZE, peers.size()); i++) {
                queue.add(peers.get((first + i) % peers.size()));
            }
        }
    }

    private boolean tryScheduleRound(final int failed, final long nowNs) {
        final boolean isMassFailure =
                failed >= Math.max(MIN_FAILURES, parts.table().presentCount() / 10);
        if (isMassFailure) {
            nextRoundNs = Math.max(nowNs, earliestRoundNs);
        }
        return isMassFailure;
    }

    @Override
    public long deadlineNs() {
        return queue.isEmpty() ? Math.max(nextRoundNs, nextStepNs) : nextStepNs;
    }

    @Override
    public void run(final long nowNs) {
        // Under congestion or severe loss many live members seem silent, and checking them all would make it worse.
        final boolean isPaused =
                parts.outbox().flow().isSaturated() || parts.loss().isSevere();
        if (!isPaused) {
            countOverdue(nowNs);
        }
        if (deadlineNs() <= nowNs) {
            nextStepNs = nowNs + stepNs;
            if (!isPaused) {
                startChecks(nowNs);
            }
        }
    }

    /** Overdue checks reveal a mass failure before they finish. A full round needs control acks, or this node may be the one cut off. */
    private void countOverdue(final long nowNs) {
        int overdue = 0;
        int withControlAck = 0;
        for (int i = 0; i < checks.size(); i++) {
            if (checks.get(i).isOverdue()) {
                overdue++;
                withControlAck += checks.get(i).needsControl() ? 0 : 1;
            }
        }
        onLate(overdue, nowNs);
        tryScheduleRound(withControlAck, nowNs);
    }

    private void startChecks(final long nowNs) {
        int started = 0;
        while (started < MAX_STARTS_PER_STEP
                && checks.hasRoomForSweep()
                && parts.outbox().flow().allows(TrafficClass.FAILURE_CHECK)) {
            final Member member = nextOrNull(nowNs);
            if (member == null) {
                return;
            }
            if (member.isPresent() && !checks.isBeingChecked(member) && !MemberCheck.hasEvidence(member)) {
                checks.start(member, true, nowNs);
                started++;
            }
        }
    }

    /** Takes the next member from the queue, after refilling it with all peers if a round is due. */
    Member nextOrNull(final long nowNs) {
        if (nextRoundNs <= nowNs) {
            nextRoundNs = NEVER;
            earliestRoundNs = nowNs + intervalNs;
            queue.clear();
            queue.addAll(parts.table().peers());
        }
        return queue.isEmpty() ? null : queue.remove(queue.size() - 1);
    }

    private boolean isAlive(final long hash) {
        final Member member = parts.table().find(hash);
        return member != null && member.state() == MemberState.ALIVE;
    }
}

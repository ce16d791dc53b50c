package io.gossip.core.probe;

import io.gossip.NodeId;
import io.gossip.core.flow.TrafficClass;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.SuspicionTimeouts;
import io.gossip.core.task.TimedTask;
import io.gossip.core.wire.PacketEncoder;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Finds present members that consider this node DOWN, so that its quorum does not count them.
 *
 * <p>A member reports that in an ack. This node then pings it several more times, each with a join request that should make it ping
 * back. The member is <i>denying</i> if every ack repeats the report and none of its pings arrives.
 *
 * <ol>
 *   <li>A single ping from the member clears the state, so mutually reachable members do not stay denying.
 *   <li>Only the ack of the latest ping counts. Its sequence number is random, so forged and replayed acks have no effect.
 *   <li>Reports by third parties are ignored.
 * </ol>
 *
 * <p>Each member that is found causes a sample of others to be pinged too. Protocol thread only.
 */
public final class DownReportTracker implements TimedTask {
    /** Consecutive reports that are needed. They span a suspicion timeout, by which time a refutation would have arrived. */
    private static final int REQUIRED_REPORTS = 4;
    /** Minimum probe timeouts between reports. A member that has this node on probation pings it only every fourth timeout. */
    private static final int MIN_TIMEOUTS = 2;

    private static final int SAMPLE_SIZE = 8;
    /** The ping interval per denying member, which bounds the total rate. A member that readmits this node gossips that. */
    private static final long INTERVAL_PER_MEMBER_NS = 100_000_000;
    /** Marks an answered ping. No real ping has this number, but a forged ack may. */
    private static final int NO_NUMBER = 0;

    private static final class Check {
        private final Member member;
        private int number = NO_NUMBER;
        private int reports;
        private long pingedNs;
        private long nextNs;

        Check(final Member member) {
            this.member = member;
        }
    }

    private final ProbeParts parts;
    private final SuspicionTimeouts timeouts;
    private final long shortestPauseNs;
    private final RandomGenerator random;
    private final BiConsumer<PacketEncoder, Member> introduction;
    private final Map<Long, Check> checks = new LinkedHashMap<>();
    private Set<NodeId> denying = Set.of();

    /**
     * Creates a tracker.
     *
     * @param random generates the sequence numbers
     * @param introduction adds this node's join request to a packet
     */
    public DownReportTracker(
            final ProbeParts parts,
            final SuspicionTimeouts timeouts,
            final long probeTimeoutNs,
            final RandomGenerator random,
            final BiConsumer<PacketEncoder, Member> introduction) {
        this.parts = parts;
        this.timeouts = timeouts;
        this.shortestPauseNs = MIN_TIMEOUTS * probeTimeoutNs;
        this.random = random;
        this.introduction = introduction;
    }

    /** Returns the present members that do not count for this node's quorum. The same object is returned until they change. */
    public Set<NodeId> denying() {
        return denying;
    }

    /**
     * Handles an ack.
     *
     * @param sender the hash of the sender's id
     * @param number the sequence number of the ping
     * @param isDenied whether the sender considers this node DOWN
     */
    public void onAck(final long sender, final int number, final boolean isDenied, final long nowNs) {
        if (checks.isEmpty() && !isDenied) {
            return; // the common case, which avoids boxing
        }
        final Check check = checks.get(sender);
        if (check == null) {
            final Member member = isDenied ? parts.table().findPresent(sender) : null;
            if (member != null) {
                ping(member, nowNs);
            }
        } else if (number != NO_NUMBER && number == check.number) {
            check.number = NO_NUMBER;
            if (!isDenied) {
                checks.remove(sender);
            } else {
                onDenied(check, nowNs);
            }
            updateDenying();
        }
    }

    /** Only an ack brings the next ping forward. Each ping invalidates the previous one, and a remote member needs time to answer. */
    private void onDenied(final Check check, final long nowNs) {
        if (++check.reports < REQUIRED_REPORTS) {
            final long pauseNs = Math.max(shortestPauseNs, suspicionNs() / (REQUIRED_REPORTS - 1));
            check.nextNs = Math.max(nowNs, check.pingedNs + pauseNs);
        }
        if (check.reports == 1) {
            pingSample(nowNs);
        }
    }

    private void pingSample(final long nowNs) {
        for (final Member member : parts.sampler().draw(SAMPLE_SIZE)) {
            if (!checks.containsKey(member.hash())) {
                ping(member, nowNs);
            }
        }
    }

    private void ping(final Member member, final long nowNs) {
        final Check check = new Check(member);
        checks.put(member.hash(), check);
        ping(check, nowNs);
    }

    private void ping(final Check check, final long nowNs) {
        check.pingedNs = nowNs;
        check.nextNs = nowNs + Math.max(suspicionNs(), denying.size() * INTERVAL_PER_MEMBER_NS);
        if (parts.outbox().flow().allows(TrafficClass.FAILURE_CHECK)) {
            check.number = PingKind.REQUEST.number(random.nextInt());
            final PacketEncoder packet = parts.outbox().packet();
            if (check.reports > 0) {
                introduction.accept(packet, check.member);
            }
            parts.ownWord().tryPing(packet, check.number, check.member.hash());
            parts.outbox().sendCheck(check.member);
        }
    }

    private long suspicionNs() {
        return timeouts.minNs(parts.table().presentCount());
    }

    /** Clears the reports of a member that has pinged this node, and so can reach it. */
    public void onPing(final long sender) {
        final Check check = checks.isEmpty() ? null : checks.get(sender);
        if (check != null) {
            check.reports = 0;
            updateDenying();
        }
    }

    /** Resets incomplete counts after a pause of this node, during which pings may have been lost. */
    public void onStalled() {
        for (final Check check : checks.values()) {
            check.reports = check.reports < REQUIRED_REPORTS ? 0 : check.reports;
        }
    }

    private void updateDenying() {
        final Set<NodeId> next = checks.values().stream()
                .filter(check -> check.reports >= REQUIRED_REPORTS)
                .map(check -> check.member.id())
                .collect(Collectors.toUnmodifiableSet());
        denying = next.equals(denying) ? denying : next;
    }

    @Override
    public long deadlineNs() {
        long earliestNs = NEVER;
        if (checks.isEmpty()) {
            return earliestNs;
        }
        for (final Check check : checks.values()) {
            earliestNs = Math.min(earliestNs, check.nextNs);
        }
        return earliestNs;
    }

    @Override
    public void run(final long nowNs) {
        checks.values().removeIf(check -> parts.table().findPresent(check.member.hash()) != check.member);
        for (final Check check : checks.values()) {
            if (check.nextNs <= nowNs) {
                ping(check, nowNs);
            }
        }
        updateDenying();
    }
}

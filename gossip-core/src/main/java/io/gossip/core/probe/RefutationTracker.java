package io.gossip.core.probe;

import io.gossip.Incarnation;
import io.gossip.NodeId;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.SuspicionTimeouts;
import io.gossip.core.task.TimedTask;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds members that refute suspicions but never answer this node, so that its quorum does not count them. A member that cannot hear
 * this node still refutes the accusations of others. If it does so often enough, no suspicion of this node times out.
 *
 * <p>Such a member stops counting when it has been silent for longer than any suspicion lasts. It is pinged from half of that time on,
 * also through relays, and counts again when it answers a probe or a check. Nothing is sent while most of the cluster answers, because all nodes may have checked the same
 * member.
 *
 * <p>All this applies only during a one-way cut, in which the packets of such a member still arrive. If none arrives, the
 * members may be behind a chain of relays, which carries accusations and writes both ways but no probes. Protocol thread only.
 */
public final class RefutationTracker implements TimedTask {
    /** The members pinged in one probe interval. So few need no tokens, which the checks of the same members have spent. */
    private static final int MAX_PINGED = 8;

    /** The last ping may still be answered, and the others may have been lost. */
    private static final int MIN_PINGS = 4;

    /** A member that has not answered since a check pinged this incarnation of it. */
    private static final class Unanswered {
        final Member member;
        final Incarnation incarnation;
        long sinceNs;
        long pings;

        Unanswered(final Member member, final long sinceNs) {
            this.member = member;
            this.incarnation = member.incarnation();
            this.sinceNs = sinceNs;
        }

        boolean hasRefuted() {
            return !incarnation.equals(member.incarnation());
        }
    }

    private final ProbeParts parts;
    private final CheckPinger pinger;
    private final RelayTracker relays;
    private final long intervalNs;
    private final Map<Member, Unanswered> unanswered = new LinkedHashMap<>();
    private Set<NodeId> excluded = Set.of();
    private long deadlineNs = NEVER;
    private int nextTurn;

    /** Until this time a one-way cut is assumed, because a packet has arrived from a member that does not answer. */
    private long oneWayUntilNs = Long.MIN_VALUE;

    RefutationTracker(
            final ProbeParts parts, final CheckPinger pinger, final RelayTracker relays, final long intervalNs) {
        this.parts = parts;
        this.pinger = pinger;
        this.relays = relays;
        this.intervalNs = intervalNs;
    }

    /** Returns the present members that do not count for this node's quorum. */
    public Set<NodeId> excluded() {
        return excluded;
    }

    /** Returns the number of unsuspected members that a check has pinged without an answer for a probe interval or longer. */
    public int countUnanswered() {
        final long latestNs = parts.outbox().nowNs() - intervalNs;
        return (int) unanswered.values().stream()
                .filter(each -> each.sinceNs <= latestNs && !isObsolete(each) && each.member.suspicion() == null)
                .count();
    }

    /** Notes that a check has pinged the member. */
    void onPing(final Member member, final long nowNs) {
        if (!unanswered.containsKey(member)) {
            unanswered.put(member, new Unanswered(member, nowNs));
            deadlineNs = Math.min(deadlineNs, nowNs + timeoutNs() / 2);
        }
    }

    /** Notes a packet of the member. It counts once a packet from before the cut can no longer be under way. */
    public void onPacket(final Member member) {
        final Unanswered each = unanswered.get(member);
        final long nowNs = parts.outbox().nowNs();
        if (each != null && nowNs - each.sinceNs >= timeoutNs() / 4) {
            oneWayUntilNs = nowNs + 2 * timeoutNs();
        }
    }

    /** Returns whether this tracker has pinged the member since its last answer. */
    boolean hasPinged(final Member member) {
        final Unanswered each = unanswered.get(member);
        return each != null && each.pings > 0;
    }

    /** Notes that the member has answered, directly or through a relay. */
    void onAck(final Member member) {
        if (unanswered.remove(member) != null && excluded.contains(member.id())) {
            excluded = excluded.stream().filter(id -> !id.equals(member.id())).collect(Collectors.toUnmodifiableSet());
        }
        deadlineNs = unanswered.isEmpty() ? NEVER : deadlineNs;
    }

    /** Silence during a pause of this node does not count. */
    void onStalled(final long stallNs) {
        for (final Unanswered each : unanswered.values()) {
            each.sinceNs += excluded.contains(each.member.id()) ? 0 : stallNs;
        }
    }

    private long timeoutNs() {
        final SuspicionTimeouts timeouts = parts.membership().timeouts();
        return timeouts.maxNs(parts.table().presentCount()) + timeouts.silenceNs();
    }

    @Override
    public long deadlineNs() {
        return deadlineNs;
    }

    @Override
    public void run(final long nowNs) {
        unanswered.values().removeIf(this::isObsolete);
        deadlineNs = unanswered.isEmpty() ? NEVER : nowNs + intervalNs;
        final long timeoutNs = timeoutNs();
        final List<Unanswered> overdue = unanswered.values().stream()
                .filter(each -> each.hasRefuted() && nowNs - each.sinceNs >= timeoutNs / 2)
                .toList();
        final long unsuspected =
                overdue.stream().filter(each -> each.member.suspicion() == null).count();
        if (nowNs > oneWayUntilNs || parts.membership().isMajorityWithout((int) unsuspected)) {
            excluded = Set.of();
            return;
        }
        excluded = overdue.stream()
                .filter(each -> each.pings >= MIN_PINGS && nowNs - each.sinceNs >= timeoutNs)
                .map(each -> each.member.id())
                .collect(Collectors.toUnmodifiableSet());
        final List<Member> candidates = parts.table().peers().stream()
                .filter(peer -> !unanswered.containsKey(peer) && !peer.link().isRelayed())
                .toList();
        for (int i = 0; i < Math.min(MAX_PINGED, overdue.size()); i++) {
            ping(overdue.get(Math.floorMod(nextTurn++, overdue.size())), candidates);
        }
    }

    private boolean isObsolete(final Unanswered each) {
        return parts.table().findPresent(each.member.hash()) != each.member
                || !each.incarnation
                        .generation()
                        .equals(each.member.incarnation().generation());
    }

    /** The known relay may have been found for another member, so the members that answer directly are asked in turn too. */
    private void ping(final Unanswered each, final List<Member> candidates) {
        each.pings++;
        pinger.pingOnBothLanes(each.member);
        relays.ask(each.member);
        if (!candidates.isEmpty()) {
            pinger.pingThrough(candidates.get(Math.floorMod(each.pings, candidates.size())), each.member, intervalNs);
        }
    }
}

package io.gossip.core.probe;

import io.gossip.GossipIntervals;
import io.gossip.core.flow.TrafficClass;
import io.gossip.core.membership.Evidence;
import io.gossip.core.membership.LinkTracker;
import io.gossip.core.membership.Member;
import io.gossip.core.task.TimedTask;
import io.gossip.core.wire.MemberState;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps members alive that this node reaches only through a relay, as in a partial partition, where few members can relay and a random
 * draw mostly misses them.
 *
 * <ul>
 *   <li>It remembers the relay that has worked, which probes and checks then ask too, also about other silent members.
 *   <li>While several suspects are silent, or after a silent one has refuted without answering, it asks all other members in turn.
 *   <li>It pings a relayed member directly until that answers or counts as {@linkplain LinkTracker#isUnreachable unreachable}.
 * </ul>
 *
 * <p>Protocol thread only.
 */
public final class RelayTracker implements TimedTask {
    /** A relay forwards an ack for this many probe intervals. Its path may be slow, and even a late ack lengthens the next check. */
    private static final int RELAY_WAIT_INTERVALS = 4;

    /** A search keeps the number of steps that it has with {@code lan()}, however short the probe interval is. */
    private static final int STEPS_PER_INTERVAL = 10;

    private final ProbeParts parts;
    private final CheckPinger pinger;
    private final long intervalNs;
    private final long stepNs;

    /** The relayed members whose direct path may only have lost a few packets. */
    private final List<Member> undecided = new ArrayList<>();

    /** The hash of the member that answered through a relay most recently. */
    private long lastRelayed = Probe.NOBODY;

    /** The hash of the member that a check found silent most recently, until it answers directly or through a relay. */
    private long lastSilent = Probe.NOBODY;

    private int candidatesLeft;
    private long nextPingNs = NEVER;
    private long nextSearchNs = NEVER;
    private int searches;
    private int nextCandidate;

    RelayTracker(final GossipIntervals intervals, final ProbeParts parts, final CheckPinger pinger) {
        this.parts = parts;
        this.pinger = pinger;
        intervalNs = intervals.probeIntervalNs();
        // A search can last as long as a tolerated pause, so a short probeTimeoutFloor must not make it a flood.
        stepNs = Math.max(
                MemberCheck.stepNs(intervals),
                Math.min(MemberCheck.MIN_WAITING_STEP_NS, intervalNs / STEPS_PER_INTERVAL));
        // Nodes start at different members, so that their searches together cover the cluster.
        nextCandidate = (int) parts.self().hash();
    }

    /** Returns the relay that has reached the member, or else one that has reached another member that is cut off, or null. */
    Member relayOrNull(final Member target) {
        if (isBehindQueue(target) && !target.link().isUnreachable()) {
            return null;
        }
        final Member own = usableRelayOrNull(target, target);
        return own != null ? own : usableRelayOrNull(parts.table().findPresent(lastRelayed), target);
    }

    private Member usableRelayOrNull(final Member relayedOrNull, final Member target) {
        final Member relay = relayedOrNull == null || !relayedOrNull.link().isRelayed()
                ? null
                : parts.table().findPresent(relayedOrNull.link().relay());
        return relay != null && relay != target && !relay.link().isRelayed() && !MemberCheck.hasEvidence(relay)
                ? relay
                : null;
    }

    /** Asks the known relay to ping the member. This does not wait for tokens, because the direct pings of the checks would take them all. */
    void ask(final Member target) {
        final Member relay = relayOrNull(target);
        if (relay != null) {
            pinger.pingThrough(relay, target, RELAY_WAIT_INTERVALS * intervalNs);
        }
    }

    /** Notes that the member has answered through the relay, and not directly. */
    void onRelayed(final Member target, final long relay, final long nowNs) {
        final Member known = relayOrNull(target);
        if (!target.link().isRelayed() && !undecided.contains(target)) {
            undecided.add(target);
            nextPingNs = Math.min(nextPingNs, nowNs + intervalNs);
        }
        target.link().onRelayed(relay);
        lastRelayed = target.hash();
        if (known == null) {
            for (final Member suspect : parts.table().suspects()) {
                if (isSilent(suspect)) {
                    ask(suspect);
                }
            }
        }
    }

    /** Notes that a check has found a member silent, which may start a search for a relay. */
    void onSilent(final Member member, final long nowNs) {
        lastSilent = member.hash();
        candidatesLeft = parts.table().peers().size();
        nextSearchNs = Math.min(nextSearchNs, nowNs + stepNs);
    }

    /** Ends the search for a relay to the member with that hash, which has answered, and returns whether there was one. */
    boolean tryEndSearch(final long member) {
        final boolean isSought = member == lastSilent;
        lastSilent = isSought ? Probe.NOBODY : lastSilent;
        return isSought;
    }

    /** A full link explains the silence, and the pings of relays would keep it full. */
    private boolean isBehindQueue(final Member member) {
        return parts.outbox()
                .flow()
                .roundTrips()
                .isBehindQueue(member.link(), parts.outbox().nowNs());
    }

    private static boolean isSilent(final Member suspect) {
        return suspect.suspicion().evidence() == Evidence.SILENT;
    }

    @Override
    public long deadlineNs() {
        return Math.min(nextPingNs, nextSearchNs);
    }

    @Override
    public void run(final long nowNs) {
        if (nowNs >= nextPingNs) {
            pingUndecided();
            nextPingNs = undecided.isEmpty() ? NEVER : nowNs + intervalNs;
        }
        if (nowNs >= nextSearchNs) {
            search(nowNs);
        }
    }

    private void search(final long nowNs) {
        final Member silent = parts.table().findPresent(lastSilent);
        Member target = nextSuspectOrNull();
        if (target == null && silent != null && needsRelay(silent)) {
            target = silent;
            candidatesLeft--;
        }
        final Member relay = target == null ? null : nextCandidateOrNull();
        if (relay != null && relay != target) {
            // The search ends with the first relay that answers, so a slow one is accepted only after repeated
            // failures.
            final boolean acceptsSlow = target.link().refutedLately(nowNs) == LinkTracker.MAX_REFUTED;
            // One request per step is too little to need tokens, which the checks of so many members have spent.
            pinger.pingThrough(relay, target, acceptsSlow ? RELAY_WAIT_INTERVALS * intervalNs : intervalNs);
        }
        final boolean mayRefute = silent != null && silent.state() == MemberState.SUSPECT;
        nextSearchNs = relay != null || mayRefute ? nowNs + stepNs : NEVER;
    }

    /** A member that refutes without answering this node is reachable from somewhere. Without a relay, its next probe would accuse it again. */
    private boolean needsRelay(final Member silent) {
        return silent.state() == MemberState.ALIVE
                && candidatesLeft > 0
                && !isBehindQueue(silent)
                && relayOrNull(silent) == null;
    }

    private void pingUndecided() {
        for (int i = undecided.size() - 1; i >= 0; i--) {
            final Member member = undecided.get(i);
            if (parts.table().findPresent(member.hash()) != member) {
                member.link().forgetRelay();
            }
            if (!member.link().isRelayed() || member.link().isUnreachable()) {
                undecided.remove(i);
            } else if (!isBehindQueue(member) && parts.outbox().flow().allows(TrafficClass.FAILURE_CHECK)) {
                member.link().onDirectPing();
                pinger.pingOnBothLanes(member);
            }
        }
    }

    /** A single silent suspect has most likely failed, and a search by every node would be wasted. */
    private Member nextSuspectOrNull() {
        final List<Member> suspects = parts.table().suspects();
        Member next = null;
        int silent = 0;
        searches++;
        for (int i = 0; i < suspects.size(); i++) {
            final Member suspect = suspects.get(Math.floorMod(searches + i, suspects.size()));
            if (isSilent(suspect) && !isBehindQueue(suspect)) {
                next = next == null ? suspect : next;
                if (++silent == MassFailureSweep.MIN_FAILURES) {
                    return next;
                }
            }
        }
        return null;
    }

    private Member nextCandidateOrNull() {
        final List<Member> all = parts.table().all();
        for (int left = all.size(); left > 0; left--) {
            final Member member = all.get(Math.floorMod(nextCandidate++, all.size()));
            if (member.isPresent()
                    && !MemberCheck.hasEvidence(member)
                    && !(member.isDoubted() && member.state() == MemberState.ALIVE) // overdue in a check
                    && !member.link().isRelayed()) {
                return member;
            }
        }
        return null;
    }
}

package io.gossip.core.probe;

import io.gossip.GossipIntervals;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds this node's checks and bounds the number that are active. A finished check stays while its member is suspected, because a late
 * ack still withdraws its evidence. Sweeps have a separate limit, so they never delay the check of a suspect. Protocol thread only.
 */
final class CheckTable {
    private static final int MAX_ACTIVE = 16;
    private static final int MAX_ACTIVE_IN_SWEEP = 256;

    final CheckPinger pinger;
    private final GossipIntervals intervals;
    private final List<MemberCheck> checks = new ArrayList<>();
    private int active;
    private int activeInSweep;
    /** Whether a check was refused because the limit was reached. */
    private boolean hasDeferred;

    CheckTable(final GossipIntervals intervals, final CheckPinger pinger) {
        this.intervals = intervals;
        this.pinger = pinger;
    }

    int size() {
        return checks.size();
    }

    MemberCheck get(final int index) {
        return checks.get(index);
    }

    /** Returns the check of the member's current incarnation, active or finished, or null. */
    MemberCheck findOrNull(final Member member) {
        for (int i = 0; i < checks.size(); i++) {
            if (checks.get(i).isOf(member)) {
                return checks.get(i);
            }
        }
        return null;
    }

    /** Returns the member's existing check or starts one. Returns null if the limit is reached. */
    MemberCheck findOrStart(final Member member, final long nowNs) {
        final MemberCheck existing = findOrNull(member);
        if (existing != null) {
            return existing;
        }
        hasDeferred |= active == MAX_ACTIVE;
        return active == MAX_ACTIVE ? null : start(member, false, nowNs);
    }

    MemberCheck start(final Member member, final boolean isInSweep, final long nowNs) {
        final MemberCheck check = new MemberCheck(member, intervals, isInSweep);
        checks.add(check);
        restart(check, nowNs);
        return check;
    }

    /** Activates a check and discards its observations. */
    void restart(final MemberCheck check, final long nowNs) {
        resume(check, nowNs);
        check.reset(pinger.nextSequence(), nowNs);
    }

    /** Activates a check with the observations it has, and makes it due now. */
    void resume(final MemberCheck check, final long nowNs) {
        count(check, check.isActive() ? 0 : 1);
        check.activate(nowNs);
    }

    void finish(final MemberCheck check) {
        count(check, check.isActive() ? -1 : 0);
        check.finish();
    }

    void remove(final MemberCheck check) {
        finish(check);
        checks.remove(check);
    }

    /** A member that has been removed as a suspect keeps its suspicion, so its check would never become obsolete. */
    void removeObsolete(final MemberTable table) {
        for (int i = checks.size() - 1; i >= 0; i--) {
            final MemberCheck check = checks.get(i);
            if (check.isObsolete()
                    || (!check.isActive() && (table.find(check.member.hash()) != check.member || isRedundant(check)))) {
                checks.remove(i);
            }
        }
    }

    /**
     * Each sweep of an isolated node checks its suspects again, in vain. Only two checks keep notifying them: the first, which other events
     * restart, and the latest, whose pings shortly before the end of a suspicion let a pair of members ride out an outage.
     */
    private boolean isRedundant(final MemberCheck check) {
        return check.isInSweep
                && !MemberCheck.hasEvidence(check.member)
                && findOrNull(check.member) != check
                && hasLater(check);
    }

    private boolean hasLater(final MemberCheck check) {
        for (int i = checks.size() - 1; checks.get(i) != check; i--) {
            if (checks.get(i).isOf(check.member) && !checks.get(i).isActive()) {
                return true;
            }
        }
        return false;
    }

    private void count(final MemberCheck check, final int change) {
        if (check.isInSweep) {
            activeInSweep += change;
        } else {
            active += change;
        }
    }

    boolean isBeingChecked(final Member member) {
        for (int i = 0; i < checks.size(); i++) {
            if (checks.get(i).isActive() && checks.get(i).isOf(member)) {
                return true;
            }
        }
        return false;
    }

    boolean hasRoomForSweep() {
        return activeInSweep < MAX_ACTIVE_IN_SWEEP;
    }

    /** Returns whether a check was refused earlier and there is room for it now. */
    boolean canStartDeferred() {
        return hasDeferred && active < MAX_ACTIVE;
    }

    void clearDeferred() {
        hasDeferred = false;
    }
}

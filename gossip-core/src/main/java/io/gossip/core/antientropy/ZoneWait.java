package io.gossip.core.antientropy;

import io.gossip.core.membership.Member;

/**
 * Decides how long this node leaves one large delta to its neighbours. When its {@linkplain ZoneTurns turn} comes while a neighbour is ahead
 * and advancing, it fetches only for a short trial. It continues if it has caught up in that time, which shows that it is several times as
 * fast. Both have then loaded the same versions, so the sizes of the values do not matter. Protocol thread only.
 */
final class ZoneWait {
    private static final long TRIAL_NS = ZoneTurns.TURN_NS / 3;

    /** On a narrow link, a single chunk can take seconds. Each further position waits as long again, or all would add their load at once. */
    private static final long MAX_LEADER_STALL_NS = 5_000_000_000L;

    private final long startNs;
    private long trialEndNs = Long.MIN_VALUE;
    private long ownVersion;

    /** The member of a remote zone that sent the last chunk. */
    private Member source;

    /** The neighbour that has reported the highest version, or null. */
    private Member leader;

    private long leaderVersion;
    private long leaderAdvancedNs;

    ZoneWait(final long nowNs) {
        startNs = nowNs;
    }

    /** Notes up to which version a neighbour has loaded the delta. */
    void onProgress(final Member neighbour, final long version, final long nowNs) {
        if (leader == null || version > leaderVersion || !ZoneTurns.isUseful(leader)) {
            leader = neighbour;
            leaderVersion = version;
            leaderAdvancedNs = nowNs;
        }
    }

    /** Notes a chunk from a remote zone, which begins a trial if one is due. */
    void onRemoteChunk(final Member sender, final long version, final int position, final long nowNs) {
        source = sender;
        ownVersion = version;
        if (nowNs >= turnNs(position) && nowNs >= nextTrialNs(position)) {
            trialEndNs = nowNs + TRIAL_NS;
        }
    }

    /** Returns whether the delta must not be requested from a remote zone, given the number of neighbours whose turn comes first. */
    boolean isWaiting(final int position, final long nowNs) {
        return nowNs < turnNs(position)
                || (nowNs >= trialEndNs && nowNs < nextTrialNs(position) && leaderOrNull(position, nowNs) != null);
    }

    /** Returns the neighbour that is ahead of this node and advancing, or null. */
    Member leaderOrNull(final int position, final long nowNs) {
        final boolean isLeading = leader != null
                && ZoneTurns.isUseful(leader)
                && leaderVersion > ownVersion
                && nowNs - leaderAdvancedNs < position * MAX_LEADER_STALL_NS;
        return isLeading ? leader : null;
    }

    /** Returns whether the remote member may be asked. A trial uses one source, because the replies of several would delay the leader. */
    boolean mayAsk(final Member remote, final int position, final long nowNs) {
        return !isWaiting(position, nowNs)
                && (remote == source || !source.isPresent() || leaderOrNull(position, nowNs) == null);
    }

    Member source() {
        return source;
    }

    private long turnNs(final int position) {
        return startNs + position * ZoneTurns.TURN_NS;
    }

    /** The leader may slow down later. With the square, the repeated trials of a zone of any size take a bounded share of the time. */
    private long nextTrialNs(final int position) {
        return trialEndNs + 2 * ZoneTurns.TURN_NS * position * position;
    }
}

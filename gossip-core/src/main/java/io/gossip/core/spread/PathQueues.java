package io.gossip.core.spread;

import io.gossip.core.flow.FlowControl;
import io.gossip.core.flow.PeerFlows;
import io.gossip.core.flow.RoundTripEstimator;
import io.gossip.core.flow.SendWindow;
import io.gossip.core.membership.LinkTracker;
import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;
import io.gossip.core.task.TimedTask;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Holds the broadcasts that wait for the {@link SendWindow} of a congested path. A path leads to one member, or to a whole remote
 * zone, whichever of its members is the relay. One entry waits for each owner and range. It is encoded when it leaves, so it also
 * carries the owner's later writes. Protocol thread only; allocates nothing in steady state.
 */
final class PathQueues {
    private static final class Queue {
        final ArrayDeque<UnackedBroadcast> broadcasts = new ArrayDeque<>();
        SendWindow window;
    }

    private final MemberTable table;
    private final PeerFlows peers;
    private final RoundTripEstimator roundTrips;
    private final int capacity;

    /**
     * Without zones it is unknown which remote members share a link, and the smallest windows of a whole region would still fill it. Those
     * that are throttled therefore share this window. The others are not affected.
     */
    private final SendWindow unzoned = new SendWindow();

    /** The queues that are not empty. */
    private final List<Queue> queues = new ArrayList<>();

    private final ArrayDeque<Queue> spares = new ArrayDeque<>();
    private final Long2ObjectHashMap<UnackedBroadcast> byKey = new Long2ObjectHashMap<>();

    /** Creates empty queues that together hold at most {@code capacity} broadcasts. */
    PathQueues(final MemberTable table, final FlowControl flow, final int capacity) {
        this.table = table;
        this.peers = flow.peers();
        this.roundTrips = flow.roundTrips();
        this.capacity = capacity;
    }

    /** Returns the window of the path to the member, or null if that path is not congested. */
    SendWindow limitOrNull(final Member member, final long nowNs) {
        final SendWindow shared = sharedOrNull(member, nowNs);
        if (shared != null && shared.isLimited(nowNs)) {
            return shared;
        }
        return !table.isInRemoteZone(member) && peers.isThrottled(member.link(), nowNs)
                ? peers.broadcastWindow(member.link())
                : null;
    }

    private SendWindow sharedOrNull(final Member member, final long nowNs) {
        if (table.isInRemoteZone(member)) {
            return peers.zoneWindow(member.zone());
        }
        // A throttle can expire while the member's broadcasts wait, or be evicted. A single timeout may be random loss.
        final LinkTracker link = member.link();
        final boolean isStillLate = link.isLate()
                && link.unansweredCount() != 1
                && (unzoned.isLimited(nowNs) || roundTrips.isCongested(link, nowNs));
        return !link.isNear() && (isStillLate || peers.isThrottled(link, nowNs)) ? unzoned : null;
    }

    /** Adds the round trip of a broadcast to the window that the member shares. Flow control updates the member's own window. */
    void onRoundTrip(final Member member, final long roundTripNs, final long nowNs) {
        final SendWindow shared = sharedOrNull(member, nowNs);
        if (shared != null) {
            shared.onSample(member.link(), roundTripNs, nowNs);
        }
    }

    /**
     * Notes a timeout. Behind a full queue, most acknowledgements are missing instead of late. One silent relay may have failed, so a
     * first attempt counts only if that relay is known to be late. A detour does not count at all, because its range is silent on
     * another path too.
     */
    void onTimeout(final UnackedBroadcast broadcast, final Member member, final long nowNs) {
        final SendWindow shared = sharedOrNull(member, nowNs);
        if (shared != null
                && !broadcast.wasUnanswered
                && (broadcast.tries > 1 || peers.isThrottled(member.link(), nowNs))) {
            shared.onLate(member.link(), broadcast.sentNs, nowNs);
        }
    }

    /** Returns whether a broadcast must wait for the window, or behind others that are waiting for it. */
    boolean isClosed(final SendWindow window, final long nowNs) {
        return nowNs < window.opensAtNs() || findOrNull(window) != null;
    }

    private Queue findOrNull(final SendWindow window) {
        for (int i = 0; i < queues.size(); i++) {
            if (queues.get(i).window == window) {
                return queues.get(i);
            }
        }
        return null;
    }

    /** Queues a broadcast. Returns false if a waiting one now covers its writes, or if they are left to anti-entropy for lack of room. */
    boolean tryAdd(final UnackedBroadcast broadcast, final SendWindow window) {
        final UnackedBroadcast waiting = byKey.get(keyOf(broadcast));
        if (waiting != null) {
            waiting.fromVersionExclusive = Math.min(waiting.fromVersionExclusive, broadcast.fromVersionExclusive);
            waiting.target = broadcast.target;
            waiting.tries = Math.min(waiting.tries, broadcast.tries);
            return false;
        }
        if (byKey.size() >= capacity) {
            return false;
        }
        Queue queue = findOrNull(window);
        if (queue == null) {
            queue = spares.isEmpty() ? new Queue() : spares.removeLast();
            queue.window = window;
            queues.add(queue);
        }
        queue.broadcasts.addLast(broadcast);
        byKey.put(keyOf(broadcast), broadcast);
        return true;
    }

    private static long keyOf(final UnackedBroadcast broadcast) {
        return (broadcast.owner * 31 + broadcast.from) * 31 + broadcast.to;
    }

    /** Removes and returns the oldest broadcast of an open window, or null. The windows take turns. */
    UnackedBroadcast pollOrNull(final long nowNs) {
        for (int i = 0; i < queues.size(); i++) {
            if (queues.get(i).window.opensAtNs() <= nowNs) {
                final Queue queue = queues.remove(i);
                final UnackedBroadcast broadcast = queue.broadcasts.removeFirst();
                byKey.remove(keyOf(broadcast));
                if (queue.broadcasts.isEmpty()) {
                    spares.addLast(queue);
                } else {
                    queues.add(queue);
                }
                return broadcast;
            }
        }
        return null;
    }

    /** Returns when the next window opens, but no time before the given one. */
    long deadlineNs(final long nowNs) {
        long earliestNs = TimedTask.NEVER;
        for (int i = 0; i < queues.size(); i++) {
            earliestNs = Math.min(earliestNs, queues.get(i).window.opensAtNs());
        }
        return Math.max(nowNs, earliestNs);
    }

    /** Returns whether a broadcast of the owner is waiting. */
    boolean contains(final long owner) {
        for (final UnackedBroadcast broadcast : byKey.values()) {
            if (broadcast.owner == owner) {
                return true;
            }
        }
        return false;
    }
}

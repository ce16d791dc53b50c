package io.gossip.core.messenger.unicast;

import io.gossip.core.task.TimedTask;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Holds the queries and responses that wait for the budget or for their peer. They form flows, which get equal shares of the bytes
 * (self-clocked fair queueing), so that a backlog does not hold up the letters of another peer, topic or urgency.
 *
 * <p>A flow is first in, first out, until its oldest letter has used three quarters of its time. It then sends its newest letters first, because
 * under a lasting overload the oldest would all arrive just too late. Protocol thread only.
 */
final class SendQueue implements TimedTask {
    /** Identifies a flow. The timeouts of its letters differ by less than a factor of two. */
    private record Key(long peer, boolean isQuery, TrafficClass traffic, int topicHash, int timeoutClass) {}

    /** A linked list of waiting letters. It is either in a {@link Schedule} or in {@link Peer#blocked}. */
    static final class Flow implements Comparable<Flow> {
        private final Key key;
        private Delivery oldest;
        private Delivery newest;

        /** The virtual time of the next letter, in bytes. */
        private long finish;

        private long order;

        private Flow(final Key key) {
            this.key = key;
        }

        @Override
        public int compareTo(final Flow other) {
            return finish == other.finish ? Long.compare(order, other.order) : Long.compare(finish, other.finish);
        }
    }

    /** The flows of one traffic class that wait for its budget. */
    private static final class Schedule {
        final NavigableSet<Flow> ready = new TreeSet<>();
        long virtualTime;
        long addedCount;

        void add(final Flow flow, final long nowNs) {
            flow.finish = virtualTime + next(flow, nowNs).toLetter(nowNs).encodedLength();
            flow.order = addedCount++;
            ready.add(flow);
        }
    }

    private final UnicastSender sender;
    private final Map<Key, Flow> flows = new HashMap<>();
    private final Schedule leases = new Schedule();
    private final Schedule application = new Schedule();
    private long nextNs = NEVER;

    SendQueue(final UnicastSender sender) {
        this.sender = sender;
    }

    /** Sends a letter at once if it can, and otherwise later. A letter to this node itself never waits. */
    void submit(final Delivery delivery, final TrafficClass traffic, final long nowNs) {
        if (sender.isSelf(delivery.peer) || (flows.isEmpty() && delivery.maySend() && sender.hasRoom(traffic))) {
            delivery.send(nowNs);
            return;
        }
        final Key key = new Key(
                delivery.peer.hash,
                delivery instanceof OutboundQuery,
                traffic,
                Arrays.hashCode(delivery.topic()),
                Long.numberOfLeadingZeros(delivery.endNs - nowNs));
        final Flow flow = flows.computeIfAbsent(key, Flow::new);
        delivery.flow = flow;
        delivery.queuedNs = nowNs;
        delivery.peer.queuedCount++;
        delivery.older = flow.newest;
        flow.newest = delivery;
        if (delivery.older == null) {
            flow.oldest = delivery;
        } else {
            delivery.older.newer = delivery;
        }
        resume(delivery.peer, nowNs);
        // Besides a new flow, this covers one that could not be scheduled for lack of memory.
        if (!scheduleOf(flow).ready.contains(flow)) {
            scheduleOf(flow).add(flow, nowNs);
        }
        run(nowNs);
    }

    private Schedule scheduleOf(final Flow flow) {
        return flow.key.traffic() == TrafficClass.LEASE ? leases : application;
    }

    /** Serves the flows again that have been waiting for a peer's window. */
    void resume(final Peer peer, final long nowNs) {
        while (!peer.blocked.isEmpty()) {
            final Flow flow = peer.blocked.iterator().next();
            peer.blocked.remove(flow);
            scheduleOf(flow).add(flow, nowNs);
            nextNs = nowNs;
        }
    }

    /** Removes a letter if it is queued. */
    void remove(final Delivery delivery) {
        final Flow flow = delivery.flow;
        if (flow == null) {
            return;
        }
        if (delivery.older == null) {
            flow.oldest = delivery.newer;
        } else {
            delivery.older.newer = delivery.newer;
        }
        if (delivery.newer == null) {
            flow.newest = delivery.older;
        } else {
            delivery.newer.older = delivery.older;
        }
        delivery.peer.queuedCount--;
        delivery.flow = null;
        delivery.older = null;
        delivery.newer = null;
        if (flow.oldest == null) {
            flows.remove(flow.key);
            scheduleOf(flow).ready.remove(flow);
            delivery.peer.blocked.remove(flow);
        }
    }

    @Override
    public long deadlineNs() {
        return nextNs;
    }

    @Override
    public void run(final long nowNs) {
        serve(leases, nowNs);
        serve(application, nowNs);
        nextNs = leases.ready.isEmpty() && application.ready.isEmpty() ? NEVER : nowNs + UnicastSender.RETRY_NS;
    }

    private void serve(final Schedule schedule, final long nowNs) {
        while (!schedule.ready.isEmpty()) {
            final Flow flow = schedule.ready.first();
            final Delivery next = next(flow, nowNs);
            if (!next.maySend()) {
                next.peer.blocked.add(flow);
                schedule.ready.remove(flow);
                continue;
            }
            if (!sender.hasRoom(flow.key.traffic())) {
                return;
            }
            schedule.ready.remove(flow);
            schedule.virtualTime = flow.finish;
            remove(next);
            if (flow.oldest != null) {
                schedule.add(flow, nowNs);
            }
            if (next.endNs > nowNs) {
                next.send(nowNs);
            }
        }
    }

    private static Delivery next(final Flow flow, final long nowNs) {
        return nowNs - flow.oldest.queuedNs > 3 * (flow.oldest.endNs - nowNs) ? flow.newest : flow.oldest;
    }
}

package io.gossip.core.messenger.unicast;

import io.gossip.core.task.TimedTask;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Holds the queries and responses that wait for the budget or for their peer, and serves their flows in turn. A flow is first in, first
 * out, until a letter at one of its ends has used half of its time. It then sends its newest letters first, because under a lasting
 * overload the oldest would all arrive just too late. Protocol thread only.
 */
final class SendQueue implements TimedTask {
    /** The waiting letters of one kind for one peer, as a linked list. */
    static final class Flow {
        private final TrafficClass traffic;
        private Delivery oldest;
        private Delivery newest;
        private boolean isReady;

        Flow(final TrafficClass traffic) {
            this.traffic = traffic;
        }
    }

    private final UnicastSender sender;
    private final Queue<Flow> leases = new ArrayDeque<>();
    private final Queue<Flow> application = new ArrayDeque<>();
    private long nextNs = NEVER;

    SendQueue(final UnicastSender sender) {
        this.sender = sender;
    }

    /** Sends a letter at once if it can, and otherwise later. A letter to this node itself never waits. */
    void submit(final Flow flow, final Delivery delivery, final long nowNs) {
        if (sender.isSelf(delivery.peer)) {
            delivery.send(nowNs);
            return;
        }
        delivery.flow = flow;
        delivery.queuedNs = nowNs;
        delivery.older = flow.newest;
        if (flow.newest == null) {
            flow.oldest = delivery;
        } else {
            flow.newest.newer = delivery;
        }
        flow.newest = delivery;
        resume(flow, nowNs);
        run(nowNs);
    }

    /** Serves a flow again that may have been waiting for its peer. */
    void resume(final Flow flow, final long nowNs) {
        if (!flow.isReady && flow.oldest != null) {
            (flow.traffic == TrafficClass.LEASE ? leases : application).add(flow);
            flow.isReady = true;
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
        delivery.flow = null;
        delivery.older = null;
        delivery.newer = null;
    }

    @Override
    public long deadlineNs() {
        return nextNs;
    }

    @Override
    public void run(final long nowNs) {
        serve(leases, nowNs);
        serve(application, nowNs);
        nextNs = leases.isEmpty() && application.isEmpty() ? NEVER : nowNs + UnicastSender.RETRY_NS;
    }

    private void serve(final Queue<Flow> ready, final long nowNs) {
        for (Flow flow = ready.peek(); flow != null; flow = ready.peek()) {
            final boolean maySend = flow.oldest != null && flow.oldest.maySend();
            if (maySend && !sender.hasRoom(flow.traffic)) {
                return;
            }
            ready.remove().isReady = false;
            if (maySend) {
                final Delivery next =
                        isLate(flow.oldest, nowNs) || isLate(flow.newest, nowNs) ? flow.newest : flow.oldest;
                remove(next);
                resume(flow, nowNs);
                if (next.endNs > nowNs) {
                    next.send(nowNs);
                }
            }
        }
    }

    private static boolean isLate(final Delivery delivery, final long nowNs) {
        return nowNs - delivery.queuedNs > delivery.endNs - nowNs;
    }
}

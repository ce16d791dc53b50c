package io.gossip.core.messenger.unicast.client;

import io.gossip.NodeCounter;
import io.gossip.core.messenger.unicast.channel.LossTimeout;

/**
 * A query of the lease protocol, or of this node to itself. It has no receipt, so a silence is no loss, and it stays outside the
 * congestion window. It always goes directly, even during a detour. Protocol thread only.
 *
 * <p>If the application's letters fill a queue, that queue drops packets, and also lengthens the timeout so much that only one repetition
 * fits before the deadline. While the application loses letters, extra copies therefore leave between the repetitions.
 */
final class LeaseQuery extends OutboundQuery {
    /** The mean interval of the extra copies. About twenty fit into the time that a holder waits for a reply. */
    private static final long EXTRA_COPY_NS = 20_000_000;

    LeaseQuery(final Request request, final Recipient recipient, final long endNs) {
        super(request, recipient, endNs);
    }

    @Override
    protected void send(final long nowNs) {
        recipient.client.assignNumber(this);
        waitNs = peer.isSelf ? LossTimeout.MAX_WAIT_NS : probeTimeoutNs();
        backOff(true, nowNs);
        context.sender.send(this, toLetter(nowNs), 0);
        scheduleExtraCopy(nowNs);
    }

    @Override
    void onRetry(final long nowNs) {
        if (nowNs >= retryNs) {
            repeat(toLetter(nowNs), nowNs);
        } else {
            context.schedule(this, retryNs);
            if (context.sender.allowsExtraCopy(this)) {
                context.sender.sendExtraCopy(toLetter(nowNs));
                recipient.client.count(request, NodeCounter.QUESTIONS_REPEATED);
            }
        }
        scheduleExtraCopy(nowNs);
    }

    /** The time is random, because a copy that follows each of the application's periodic bursts would always find the queue full. */
    private void scheduleExtraCopy(final long nowNs) {
        if (!isInProgress && context.sender.allowsExtraCopy(this)) {
            final long delayNs = EXTRA_COPY_NS / 2 + context.protocol.random().nextLong(EXTRA_COPY_NS);
            context.schedule(this, Math.min(retryNs, nowNs + delayNs));
        }
    }
}

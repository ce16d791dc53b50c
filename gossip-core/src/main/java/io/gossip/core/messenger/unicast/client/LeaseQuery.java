package io.gossip.core.messenger.unicast.client;

import io.gossip.core.messenger.unicast.channel.LossTimeout;

/**
 * A query of the lease protocol, or of this node to itself. It has no receipt, so a silence is no loss, and it stays outside the
 * congestion window. It always goes directly, even during a detour. Protocol thread only.
 */
final class LeaseQuery extends OutboundQuery {
    LeaseQuery(final Request request, final Recipient recipient, final long endNs) {
        super(request, recipient, endNs);
    }

    @Override
    protected void send(final long nowNs) {
        recipient.client.assignNumber(this);
        waitNs = peer.isSelf ? LossTimeout.MAX_WAIT_NS : probeTimeoutNs();
        backOff(true, nowNs);
        context.sender.send(this, toLetter(nowNs), 0);
    }

    @Override
    void onRetry(final long nowNs) {
        repeat(toLetter(nowNs), nowNs);
    }
}

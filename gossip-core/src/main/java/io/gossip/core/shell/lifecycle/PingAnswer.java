package io.gossip.core.shell.lifecycle;

import io.gossip.GossipTimeoutException;
import io.gossip.LifecycleException;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.core.node.PingListener;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * Brings the end of a ping to who asked for it. The node has forgotten the ping by then: what goes wrong here, for want of memory, is
 * its end, too. Protocol thread only.
 *
 * @param id who was pinged
 * @param address where
 * @param inCycleNs tells how long the cycle has taken so far. That is all that the node knows of time: an answer may be as fast
 * @param result completed here
 */
public record PingAnswer(NodeId id, NodeAddress address, LongSupplier inCycleNs, CompletableFuture<Duration> result)
        implements PingListener {
    @Override
    public void onAnswer(final long roundTripNs) {
        try {
            result.complete(Duration.ofNanos(roundTripNs + inCycleNs.getAsLong()));
        } catch (final Throwable e) {
            result.completeExceptionally(e);
        }
    }

    @Override
    public void onFailure(final String fact) {
        try {
            result.completeExceptionally(new GossipTimeoutException(fact + " nodeId=" + id + " address=" + address));
        } catch (final Throwable e) {
            result.completeExceptionally(e);
        }
    }

    @Override
    public void onAbandoned(final String fact) {
        try {
            result.completeExceptionally(new LifecycleException(fact + " pinged=" + id + " address=" + address));
        } catch (final Throwable e) {
            result.completeExceptionally(e);
        }
    }
}

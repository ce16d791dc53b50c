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
 * Completes the future of a ping. The node no longer tracks the ping at that point, so even an {@link OutOfMemoryError} must
 * complete the future. Protocol thread only.
 *
 * @param id the target's id
 * @param address the target's address
 * @param inCycleNs the time elapsed in the current cycle, which is added because the node reads its clock only once per cycle
 * @param result the future to complete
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

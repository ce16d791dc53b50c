package io.gossip.core.shell.lifecycle;

import io.gossip.GossipException;
import io.gossip.GossipTimeoutException;
import io.gossip.JoinResult;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.core.node.GossipNode;
import io.gossip.core.shell.system.Futures;
import io.gossip.spi.Transport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;

/**
 * What exists between a start and a stop, and the way to its protocol thread. The futures here are completed on that thread: what a user
 * hangs on one must be handed to another thread first.
 *
 * @param transport the way out
 * @param driver runs it
 */
public record Run(Transport transport, Driver driver) {
    /** @return whether nothing of it moves any more; any thread */
    boolean hasEnded() {
        return driver.agent.ended.isDone();
    }

    public CompletableFuture<JoinResult> join(final List<NodeAddress> seeds, final Duration joinTime) {
        final CompletableFuture<JoinResult> result = new CompletableFuture<>();
        driver.agent.submit(result, (node, nowNs) -> {
            node.join(seeds, nowNs);
            driver.agent.watch(new JoinWatch(seeds, Optional.empty(), nowNs + joinTime.toNanos(), result));
        });
        return result;
    }

    /** Takes a join back that nobody waits for any more, unless it failed. */
    public void unjoin(final List<NodeAddress> seeds, final CompletableFuture<JoinResult> joined) {
        driver.agent.submit(joined, (node, nowNs) -> {
            if (!joined.isCompletedExceptionally()) {
                node.unjoin(seeds);
                joined.cancel(false);
            }
        });
    }

    public CompletableFuture<Duration> ping(final NodeId id, final NodeAddress address) {
        final CompletableFuture<Duration> result = new CompletableFuture<>();
        final PingAnswer answer = new PingAnswer(id, address, driver.agent::inCycleNs, result);
        driver.agent.submit(result, (node, nowNs) -> node.ping(id, address, answer, nowNs));
        return result;
    }

    /** Tells the members that this node is about to leave. */
    public void giveNotice() {
        driver.agent.submit(new CompletableFuture<>(), GossipNode::giveNotice);
    }

    /** Starts a graceful leave, and returns a future of whether the members have confirmed it within the timeout. */
    public CompletableFuture<Boolean> leave(final long timeoutNs) {
        // One that comes too late fails nothing: the farewell is over then.
        driver.agent.submit(new CompletableFuture<>(), (node, nowNs) -> node.leave(nowNs, timeoutNs));
        return driver.agent.farewell;
    }

    /** @return what the question, put on the protocol thread, is answered there */
    public <T> CompletableFuture<T> ask(final BiFunction<GossipNode, Long, T> question) {
        final CompletableFuture<T> result = new CompletableFuture<>();
        driver.agent.submit(result, (node, nowNs) -> result.complete(question.apply(node, nowNs)));
        return result;
    }

    /** @return whether it is complete in time; an interrupted thread does not wait */
    public boolean await(final CompletableFuture<?> result, final long timeoutNs) {
        return driver.await(timeoutNs, new Completion(result));
    }

    /** The end of a future, to be waited for. */
    private record Completion(CompletableFuture<?> result) implements Driver.Awaited {
        @Override
        public boolean isOver() {
            return result.isDone();
        }

        @Override
        public void sleep(final long ns) throws InterruptedException {
            Futures.await(result, ns);
        }
    }

    /**
     * Waits for an answer.
     *
     * @param about names in errors what was asked for
     * @throws GossipTimeoutException when the protocol thread is held up; it may do later what was asked
     * @throws GossipException when this thread is interrupted, likewise; or what the answer failed with
     */
    public <T> T answerOf(final CompletableFuture<T> result, final long timeoutNs, final String about) {
        if (await(result, timeoutNs)) {
            return valueOf(result);
        }
        throw Thread.currentThread().isInterrupted()
                ? new GossipException("interrupted while waiting for the protocol thread, " + about)
                : new GossipTimeoutException("the protocol thread did not answer in time, " + about);
    }

    /**
     * @param result one that is complete
     * @return its value
     * @throws GossipException what it failed with
     */
    public static <T> T valueOf(final CompletableFuture<T> result) {
        try {
            return result.join();
        } catch (final CompletionException e) {
            throw e.getCause() instanceof GossipException typed
                    ? typed
                    : new GossipException("failed, cause=" + e.getCause(), e);
        }
    }
}

package io.gossip.http;

import io.gossip.Gossiper;
import io.gossip.InvalidValueException;
import io.gossip.LifecycleException;
import io.gossip.LimitExceededException;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.core.monitoring.export.PeerViewReport;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.NanoClock;

/**
 * Queries peers for their views of the cluster, and caches the responses. Queries are sent only while the page is being read, a few at a
 * time. Each peer is queried every ten seconds, or sooner after a change that outdates its response. Thread-safe.
 */
final class OtherViews {
    static final int AT_ONCE = 50;

    private static final Question<String, String> QUESTION = Question.utf8(PeerViewReport.QUESTION);
    private static final Duration LIMIT = Duration.ofSeconds(3);
    private static final long SPACING_NS = Duration.ofSeconds(10).toNanos();
    /** The query interval if this node's view has changed since the last query. */
    private static final long SOON_NS = Duration.ofSeconds(1).toNanos();
    /** Cached responses are stale after this long without a reader. */
    private static final long PAUSE_NS = Duration.ofMinutes(1).toNanos();

    private final Gossiper node;
    private final NanoClock clock;
    private final Map<NodeId, Other> others = new HashMap<>();
    private long readNs;

    /** The state of the queries to one peer. */
    private static final class Other {
        private long askedNs;
        /** The hash of this node's view at the last query. */
        private int askedHash;
        /** This node's view at the last query; null unless that query is pending. */
        private Map<NodeId, String> asked;

        private CompletableFuture<String> answer;
        private Optional<HeardView> heard = Optional.empty();
    }

    OtherViews(final Gossiper node, final NanoClock clock) {
        this.node = node;
        this.clock = clock;
    }

    /**
     * @param own this node's view, in the order of ids
     * @return the responses of the peers that are not DOWN
     */
    synchronized Map<NodeId, HeardView> read(final Map<NodeId, String> own) {
        final long nowNs = clock.nanoTime();
        if (nowNs - readNs >= PAUSE_NS) {
            others.values().forEach(other -> other.heard = Optional.empty());
        }
        readNs = nowNs;
        others.values().forEach(OtherViews::readAnswer);
        others.entrySet()
                .removeIf(one -> !own.containsKey(one.getKey()) && nowNs - one.getValue().askedNs >= SPACING_NS);
        ask(own, nowNs);
        final Map<NodeId, HeardView> heard = new HashMap<>();
        others.forEach((id, other) -> other.heard
                .filter(any -> !own.getOrDefault(id, PeerViewReport.DOWN).equals(PeerViewReport.DOWN))
                .ifPresent(view -> heard.put(id, view)));
        return heard;
    }

    /** Parses on the request thread, because the future completes on a thread that runs application code. */
    private static void readAnswer(final Other other) {
        if (other.asked == null || !other.answer.isDone()) {
            return;
        }
        // Members of older releases do not support this query.
        final Optional<String> answer = other.answer
                .handle((said, failure) -> Optional.ofNullable(said))
                .join();
        try {
            other.heard = answer.flatMap(said -> HeardView.of(said, other.asked));
        } catch (final InvalidValueException e) {
            other.heard = Optional.empty();
        }
        other.asked = null;
        other.answer = null;
    }

    private void ask(final Map<NodeId, String> own, final long nowNs) {
        final int hash = own.hashCode();
        long free = AT_ONCE
                - others.values().stream().filter(other -> other.asked != null).count();
        for (final Map.Entry<NodeId, String> one : own.entrySet()) {
            final NodeId id = one.getKey();
            final Other known = others.get(id);
            final boolean isDue = known == null
                    || (known.asked == null
                            && nowNs - known.askedNs >= (known.askedHash == hash ? SPACING_NS : SOON_NS));
            if (free > 0
                    && isDue
                    && !id.equals(node.nodeId())
                    && !one.getValue().equals(PeerViewReport.DOWN)) {
                free--;
                final Other other = known == null ? new Other() : known;
                others.put(id, other);
                other.askedHash = hash;
                ask(id, other, own, nowNs);
            }
        }
    }

    private void ask(final NodeId id, final Other other, final Map<NodeId, String> own, final long nowNs) {
        other.askedNs = nowNs;
        try {
            other.answer = node.messenger().ask(id, QUESTION, PeerViewReport.question(own.keySet()), LIMIT);
            other.asked = own;
        } catch (final LifecycleException | LimitExceededException e) {
            // The node is closed, or its message length limit is too small for the query.
            other.heard = Optional.empty();
        }
    }
}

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
final class PeerViewCache {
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
    private final Map<NodeId, Peer> peers = new HashMap<>();
    private long readNs;

    /** The state of the queries to one peer. */
    private static final class Peer {
        private long queriedNs;
        /** The hash of this node's view at the last query. */
        private int viewHash;
        /** This node's view at the last query; null unless that query is pending. */
        private Map<NodeId, String> viewAtQuery;

        private CompletableFuture<String> answer;
        private Optional<PeerView> reported = Optional.empty();
    }

    PeerViewCache(final Gossiper node, final NanoClock clock) {
        this.node = node;
        this.clock = clock;
    }

    /**
     * @param own this node's view, in the order of ids
     * @return the responses of the peers that are not DOWN
     */
    synchronized Map<NodeId, PeerView> read(final Map<NodeId, String> own) {
        final long nowNs = clock.nanoTime();
        if (nowNs - readNs >= PAUSE_NS) {
            peers.values().forEach(peer -> peer.reported = Optional.empty());
        }
        readNs = nowNs;
        peers.values().forEach(PeerViewCache::readAnswer);
        peers.entrySet()
                .removeIf(one -> !own.containsKey(one.getKey()) && nowNs - one.getValue().queriedNs >= SPACING_NS);
        ask(own, nowNs);
        final Map<NodeId, PeerView> reported = new HashMap<>();
        peers.forEach((id, peer) -> peer.reported
                .filter(any -> !own.getOrDefault(id, PeerViewReport.DOWN).equals(PeerViewReport.DOWN))
                .ifPresent(view -> reported.put(id, view)));
        return reported;
    }

    /** Parses on the request thread, because the future completes on a thread that runs application code. */
    private static void readAnswer(final Peer peer) {
        if (peer.viewAtQuery == null || !peer.answer.isDone()) {
            return;
        }
        // Members of older releases do not support this query.
        final Optional<String> answer =
                peer.answer.handle((text, failure) -> Optional.ofNullable(text)).join();
        try {
            peer.reported = answer.flatMap(text -> PeerView.of(text, peer.viewAtQuery));
        } catch (final InvalidValueException e) {
            peer.reported = Optional.empty();
        }
        peer.viewAtQuery = null;
        peer.answer = null;
    }

    private void ask(final Map<NodeId, String> own, final long nowNs) {
        final int hash = own.hashCode();
        long free = AT_ONCE
                - peers.values().stream()
                        .filter(peer -> peer.viewAtQuery != null)
                        .count();
        for (final Map.Entry<NodeId, String> one : own.entrySet()) {
            final NodeId id = one.getKey();
            final Peer known = peers.get(id);
            final boolean isDue = known == null
                    || (known.viewAtQuery == null
                            && nowNs - known.queriedNs >= (known.viewHash == hash ? SPACING_NS : SOON_NS));
            if (free > 0
                    && isDue
                    && !id.equals(node.nodeId())
                    && !one.getValue().equals(PeerViewReport.DOWN)) {
                free--;
                final Peer peer = known == null ? new Peer() : known;
                peers.put(id, peer);
                peer.viewHash = hash;
                ask(id, peer, own, nowNs);
            }
        }
    }

    private void ask(final NodeId id, final Peer peer, final Map<NodeId, String> own, final long nowNs) {
        peer.queriedNs = nowNs;
        try {
            peer.answer = node.messenger().ask(id, QUESTION, PeerViewReport.question(own.keySet()), LIMIT);
            peer.viewAtQuery = own;
        } catch (final LifecycleException | LimitExceededException e) {
            // The node is closed, or its message length limit is too small for the query.
            peer.reported = Optional.empty();
        }
    }
}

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
 * Asks members how they see the others: only while somebody reads this, a few at a time, and each once in ten seconds; sooner after a change, which
 * they would seem to deny. Any thread.
 */
final class OtherViews {
    static final int AT_ONCE = 50;

    private static final Question<String, String> QUESTION = Question.utf8(PeerViewReport.QUESTION);
    private static final Duration LIMIT = Duration.ofSeconds(3);
    private static final long SPACING_NS = Duration.ofSeconds(10).toNanos();
    /** The same when this node sees a member otherwise than when it asked last. */
    private static final long SOON_NS = Duration.ofSeconds(1).toNanos();
    /** When nobody has read for so long, answers are of another time. */
    private static final long PAUSE_NS = Duration.ofMinutes(1).toNanos();

    private final Gossiper node;
    private final NanoClock clock;
    private final Map<NodeId, Other> others = new HashMap<>();
    private long readNs;

    /** A member that was asked. */
    private static final class Other {
        private long askedNs;
        /** Hash of how this node saw members then. */
        private int askedHash;
        /** How this node saw members then; null while nothing is waited for. */
        private Map<NodeId, String> asked;

        private CompletableFuture<String> answer;
        private Optional<HeardView> heard = Optional.empty();
    }

    OtherViews(final Gossiper node, final NanoClock clock) {
        this.node = node;
        this.clock = clock;
    }

    /**
     * @param own how this node sees all members, in the order of ids
     * @return what those have answered that this node does not hold for DOWN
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

    /** Here and not when it comes in: that would be on a thread for the application's code. */
    private static void readAnswer(final Other other) {
        if (other.asked == null || !other.answer.isDone()) {
            return;
        }
        // Members of older releases know no such question.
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
            // This node is closed, or its messages may have next to no length.
            other.heard = Optional.empty();
        }
    }
}

package io.gossip.core.messenger.unicast.server;

import io.gossip.MessageLimits;
import io.gossip.core.messenger.unicast.channel.TrafficClass;
import io.gossip.core.wire.Letter;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Keeps responses until their requesters have them, and chooses the one to evict when the limits are exceeded. Protocol thread only. */
final class ResponseCache {
    /** The cache holds this multiple of {@code queueLength}. That of the application holds more if their memory fits {@code queueBytes}. */
    private static final int RESPONSES_PER_SLOT = 4;

    /** About the heap that a cached response takes besides its value. */
    private static final int ENTRY_BYTES = 400;

    private static final double NS_PER_SECOND = 1e9;

    private final MessageLimits limits;
    private final TrafficClass traffic;
    private final Set<InboundQuery> unsent = new LinkedHashSet<>();
    private final Set<InboundQuery> sent = new LinkedHashSet<>();
    private long bytes;
    private long unsentBytes;
    private long warnedBytes;
    private int lastAnswerLength;

    /**
     * The number of unsent responses that must leave before an overload ends, or 0. An overload begins when the unsent responses alone
     * fill the cache. Each eviction renews the number while they are the majority. The end does not require an empty backlog, which a
     * busy node never has.
     */
    private int overloadBacklog;

    ResponseCache(final MessageLimits limits, final TrafficClass traffic) {
        this.limits = limits;
        this.traffic = traffic;
    }

    /** Adds a response that has not been sent. The caller stores it in the query. */
    void add(final InboundQuery query, final Letter reply, final long nowNs) {
        if (unsent.add(query)) {
            query.asker.backlog.onAdded(query.reverseLength(), reply.value().length, nowNs);
        }
        bytes += reply.value().length;
        countUnsent(query, reply, 1);
    }

    void onSent(final InboundQuery query) {
        sent.add(query);
        removeUnsent(query);
    }

    private boolean removeUnsent(final InboundQuery query) {
        final boolean wasUnsent = unsent.remove(query);
        if (wasUnsent) {
            query.asker.backlog.onRemoved();
            overloadBacklog = Math.max(0, overloadBacklog - 1);
        }
        if (wasUnsent && query.reply != null) {
            countUnsent(query, query.reply, -1);
        }
        return wasUnsent;
    }

    private void countUnsent(final InboundQuery query, final Letter reply, final int sign) {
        unsentBytes += (long) sign * reply.value().length;
        warnedBytes += query.letter.hasRateWarning() ? (long) sign * reply.encodedLength() : 0;
    }

    /** If memory has run out, the query may be in both sets, or in one without its response. */
    void remove(final InboundQuery query) {
        final boolean wasSent = sent.remove(query);
        if ((removeUnsent(query) || wasSent) && query.reply != null) {
            bytes -= query.reply.value().length;
        }
    }

    int unsentCount() {
        return unsent.size();
    }

    long unsentBytes() {
        return unsentBytes;
    }

    /** Returns the encoded length of the unsent responses to queries with a rate warning. */
    long warnedBytes() {
        return warnedBytes;
    }

    /** Returns whether another response of this length would fit without the eviction of an unsent one. */
    boolean hasRoomBesideUnsent(final long length) {
        // During an overload the sent responses stay, so they count too.
        return overloadBacklog > 0
                ? !exceedsLimits(sent.size() + unsent.size() + 1, bytes + length)
                : !exceedsLimits(unsent.size() + 1, unsentBytes + length);
    }

    /** Notes the encoded length of a handler's response, from which that of others is estimated. */
    void onAnswer(final int length) {
        lastAnswerLength = length;
    }

    /** Estimates whether this many responses fit the cache. */
    boolean mayFit(final int responses) {
        return (long) responses * lastAnswerLength <= limits.queueBytes();
    }

    /** Estimates whether this many responses fit the cache, and can be sent without credit in the given time. */
    boolean canDeliver(final int responses, final long timeNs) {
        return mayFit(responses) && (long) responses * lastAnswerLength <= lengthSentIn(timeNs);
    }

    /** Returns the bytes that can be sent without credit in the given time. */
    long lengthSentIn(final long timeNs) {
        return (long) (timeNs / NS_PER_SECOND * limits.bytesPerSecond());
    }

    /** Returns a new list of all queries, those with a sent response first. */
    List<InboundQuery> toList() {
        final List<InboundQuery> all = new ArrayList<>(sent);
        all.addAll(unsent);
        return all;
    }

    /**
     * Returns the next query to remove, or null if the cache is within its limits. Sent responses go first, because most have arrived.
     * During an overload they stay, because each would otherwise leave the congestion window as soon as it is sent.
     */
    InboundQuery nextToEvictOrNull() {
        if (!exceedsLimits(sent.size() + unsent.size(), bytes)) {
            return null;
        }
        final boolean isOverloaded = sent.isEmpty() || (overloadBacklog > 0 && unsent.size() > sent.size());
        overloadBacklog = isOverloaded ? unsent.size() : 0;
        return (isOverloaded ? unsent : sent).iterator().next();
    }

    private boolean exceedsLimits(final int count, final long length) {
        final boolean fitsMemory =
                traffic == TrafficClass.APPLICATION && length + (long) count * ENTRY_BYTES <= limits.queueBytes();
        return (count > RESPONSES_PER_SLOT * limits.queueLength() && !fitsMemory)
                || (length > limits.queueBytes() && count > 1);
    }
}

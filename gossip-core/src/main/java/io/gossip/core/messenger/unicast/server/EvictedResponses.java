package io.gossip.core.messenger.unicast.server;

import io.gossip.core.messenger.unicast.channel.Channel;
import io.gossip.core.messenger.unicast.channel.Peer;
import io.gossip.core.messenger.unicast.channel.UnicastContext;
import io.gossip.core.wire.Letter;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Lets sent responses earn their credit although the {@link ResponseCache} has evicted them before their confirmation. A full cache evicts
 * the responses in flight first, and would otherwise lose the credit that it needs to drain. Protocol thread only.
 */
final class EvictedResponses {
    /** Only the latest responses are kept, which bounds the memory for requesters that confirm nothing. */
    private static final int CAPACITY = 4_096;

    private record Key(long requester, int session, long number) {}

    private record Transmission(boolean isStream, int length, int reverseLength, long sentNs) {}

    private final SequencedMap<Key, Transmission> transmissions = new LinkedHashMap<>();
    private final UnicastContext context;

    EvictedResponses(final UnicastContext context) {
        this.context = context;
    }

    /** Adds an evicted response if a confirmation would measure the direct path. That is so if it was sent exactly once, without a relay. */
    void add(final InboundQuery query) {
        if (!query.isConfirmable() || !query.isSent() || query.copies > 0 || query.via != 0) {
            return;
        }
        final Letter.Way way = query.letter.way();
        final int length = query.reply.encodedLength();
        transmissions.put(
                new Key(way.source(), way.session(), way.number()),
                new Transmission(query.channel.isStream, length, query.reverseLength(), query.sentNs));
        if (transmissions.size() > CAPACITY) {
            transmissions.pollFirstEntry();
        }
    }

    /**
     * Credits a response that has arrived directly, if it has been evicted.
     *
     * @param way the way of the receipt or later query that confirms the response
     * @param number the number of the response's query
     */
    void onConfirmed(final Letter.Way way, final long number, final long nowNs) {
        final Transmission sent =
                transmissions.isEmpty() ? null : transmissions.remove(new Key(way.source(), way.session(), number));
        if (sent != null) {
            final Peer peer = context.peer(way.source());
            final Channel channel = sent.isStream() ? peer.stream : peer.datagrams;
            channel.earnCredit(sent.length(), sent.reverseLength(), nowNs - sent.sentNs(), nowNs);
            context.queue.resume(peer, nowNs);
        }
    }
}

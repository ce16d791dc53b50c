package io.gossip.transport.aeron;

import io.gossip.NodeAddress;
import java.util.Collection;
import java.util.concurrent.TimeUnit;

/**
 * Chooses the publication to close when a lane has reached {@code maxPublications}. Destinations that do not answer, such as seeds that
 * are switched off, displace each other rather than live peers, and each of them is tried in turn.
 */
final class EvictionPolicy {
    /** Longer than a round trip and a few lost setup frames. */
    private static final long CONNECT_GRACE_NS = TimeUnit.SECONDS.toNanos(1);

    private EvictionPolicy() {}

    /**
     * Returns the stream that makes room for the destination, or null if the send has to be refused.
     *
     * @param streams the least recently used first
     */
    static OutgoingStream victimOrNull(
            final Collection<OutgoingStream> streams,
            final NodeAddress destination,
            final PeerHistory history,
            final long nowNs) {
        final long rank = history.rankOf(destination);
        OutgoingStream idle = null;
        OutgoingStream outranked = null;
        long worstRank = rank;
        int connecting = 0;
        for (final OutgoingStream stream : streams) {
            if (stream.isIdle()) {
                idle = idle == null ? stream : idle;
            } else if (!stream.isConnected()) {
                if (nowNs - stream.progressNs() >= CONNECT_GRACE_NS) {
                    history.onConnectFailed(stream.destination(), nowNs);
                    return stream;
                }
                connecting++;
                final long streamRank = history.rankOf(stream.destination());
                if (streamRank > worstRank) {
                    worstRank = streamRank;
                    outranked = stream;
                }
            }
        }
        if (outranked != null && worstRank > PeerHistory.UNKNOWN) {
            return outranked;
        }
        // In a cluster that is larger than the limit, a few untried members are connecting all the time.
        final boolean hasFewConnecting = 2 * connecting < streams.size();
        if (rank == PeerHistory.RESPONSIVE) {
            return outranked == null || (idle != null && hasFewConnecting) ? idle : outranked;
        }
        return connecting == 0 || (rank == PeerHistory.UNKNOWN && hasFewConnecting) ? idle : null;
    }
}

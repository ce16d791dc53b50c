package io.gossip.core.flow;

import io.gossip.NodeConfig;

/**
 * The configured bounds of flow control.
 *
 * @param bytesPerSecond the datagram rate of an uncongested node at rest, see {@link NodeConfig#byteBudget}
 * @param maxBytesPerSecond the highest datagram rate
 * @param isBulkLimited whether bulk transfers are charged to the token buckets, as they are when a budget is set explicitly
 * @param tickNs the length of a gossip round
 */
public record SendLimits(long bytesPerSecond, long maxBytesPerSecond, boolean isBulkLimited, long tickNs) {
    /** The first schema version whose nodes adapt their rate and have a separate bucket for failure checks. */
    public static final int ADAPTIVE_SCHEMA_VERSION = 2;

    /** Creates limits whose rate never exceeds {@code bytesPerSecond}. */
    public SendLimits(final long bytesPerSecond, final long tickNs) {
        this(bytesPerSecond, bytesPerSecond, true, tickNs);
    }

    /** {@return the rate of replies to unknown peers, which bounds the cost of a flood of joins} */
    public static long unknownPeerRate(final long bytesPerSecond) {
        return bytesPerSecond / 4;
    }

    boolean isAdaptive() {
        return maxBytesPerSecond > bytesPerSecond;
    }
}

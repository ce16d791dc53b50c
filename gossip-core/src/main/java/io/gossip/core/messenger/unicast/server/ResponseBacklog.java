package io.gossip.core.messenger.unicast.server;

/**
 * Decides whether a requester needs a rate warning because its responses wait to be sent. It would otherwise save credit for a burst of
 * queries. Its receipts would queue behind that burst, and this node would lose the credit that it needs for the responses. A warning slows
 * all queries of the requester, so it is limited to a lasting backlog in both directions. Protocol thread only.
 */
final class ResponseBacklog {
    private static final int MANY_RESPONSES = 32;

    /** A backlog that drains sooner than this is only a burst. */
    private static final long LASTING_NS = 1_000_000_000;

    /** If responses are more than this many times as long as their queries, the requester's link has room for the receipts. */
    private static final long DOWNLOAD_RATIO = 4;

    private int count;

    /** When the backlog began, or last received the response of a download. */
    private long sinceNs;

    void onAdded(final int queryLength, final int responseLength, final long nowNs) {
        if (count == 0 || responseLength > DOWNLOAD_RATIO * queryLength) {
            sinceNs = nowNs;
        }
        count++;
    }

    /** Handles a response that has been sent or dropped. */
    void onRemoved() {
        count--;
    }

    boolean needsWarning(final long nowNs) {
        return count >= MANY_RESPONSES && nowNs - sinceNs >= LASTING_NS;
    }
}

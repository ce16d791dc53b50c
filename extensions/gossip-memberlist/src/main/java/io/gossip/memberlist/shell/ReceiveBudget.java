package io.gossip.memberlist.shell;

/** Limits the total memory that all connections use for incomplete messages. */
final class ReceiveBudget {
    private long left;

    ReceiveBudget(final long length) {
        left = length;
    }

    /** Reserves bytes and returns whether they were available. */
    boolean take(final int length) {
        if (length > left) {
            return false;
        }
        left -= length;
        return true;
    }

    void giveBack(final int length) {
        left += length;
    }
}

package io.gossip.memberlist.shell;

/** How much all connections together may keep of messages that are not whole yet. */
final class ReceiveBudget {
    private long left;

    ReceiveBudget(final long length) {
        left = length;
    }

    /** @return whether there was room for so many more bytes */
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

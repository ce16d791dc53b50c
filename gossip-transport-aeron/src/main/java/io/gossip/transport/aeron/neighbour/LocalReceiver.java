package io.gossip.transport.aeron.neighbour;

/**
 * A node of this process that listens on IPC streams. The senders of this process share one publication to it on each lane, so that the
 * driver's memory grows with the number of nodes and not with its square. Senders in other processes never share it: one that was killed
 * in the middle of a write would block all others until the driver's timeout. Thread-safe.
 */
public final class LocalReceiver {
    private final Runnable wakeup;
    private final int termLength;
    private volatile boolean hasStalled;

    /**
     * Describes a node.
     *
     * @param wakeup wakes the node's thread
     * @param termLength the term length of the shared publications
     */
    public LocalReceiver(final Runnable wakeup, final int termLength) {
        this.wakeup = wakeup;
        this.termLength = termLength;
    }

    /** Wakes the node's thread. */
    public void wakeUp() {
        wakeup.run();
    }

    /**
     * {@return whether a sender may use the shared publications}
     *
     * @param senderTermLength the term length that the sender is configured with
     */
    public boolean canShare(final int senderTermLength) {
        return senderTermLength == termLength && !hasStalled;
    }

    /**
     * Makes each sender open its own publication from now on. The node may have failed to map a shared one, and that is never replaced
     * while any sender holds it.
     */
    public void onStall() {
        hasStalled = true;
    }
}

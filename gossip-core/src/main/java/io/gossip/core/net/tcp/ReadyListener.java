package io.gossip.core.net.tcp;

/** The attachment of a selection key. Called on the thread that drives the transport. */
@FunctionalInterface
public interface ReadyListener {
    /**
     * Handles a channel that is ready.
     *
     * @param operations the ready set, as bits of {@link java.nio.channels.SelectionKey}
     * @param nowNs the current time of the transport's clock
     */
    void onReady(int operations, long nowNs);
}

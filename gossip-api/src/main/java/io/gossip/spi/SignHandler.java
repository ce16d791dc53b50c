package io.gossip.spi;

import io.gossip.NodeAddress;

/**
 * Receives connection events about peers, on the polling thread. An event is a reason to check a peer and not a proof of its state,
 * because a firewall or proxy may have caused it.
 */
public interface SignHandler {
    /** Called when a connection was accepted. A process listens at the address, although it may be frozen. */
    default void onAccepted(final NodeAddress address) {}

    /**
     * Called when a connection was accepted and the connect time is known. That time is an upper bound of the network round trip. It
     * depends on the load of the peer's process only if the transport waits for a greeting.
     */
    default void onAccepted(final NodeAddress address, final long roundTripNs) {
        onAccepted(address);
    }

    /** Called when an open, {@linkplain Transport#watch watched} connection has closed for any reason. */
    default void onEnded(final NodeAddress address) {}

    /** Called when a connection was explicitly refused, so no process listens at the address. Not called for other failures. */
    default void onRefused(final NodeAddress address) {}
}

package io.gossip.core.seal;

import io.gossip.spi.Lane;

/** The checks that reject replayed packets. They are separate methods so that tests can disable each one and show that it is needed. */
class ReplayRules {
    /** Returns whether the packet is too old for the session's latest verification (rule F4). */
    boolean isStale(final PeerSession peer, final Lane lane, final long number) {
        return peer.isStale(lane, number);
    }

    /** Returns whether a packet without a valid response is bound to another receiver (rule F6). */
    boolean isMisdirected(final Envelope envelope, final Sealer sealer, final ChallengeNonces nonces) {
        return envelope.hasResponse()
                && !sealer.isOwnSession(envelope.response())
                && !nonces.isLate(envelope.response());
    }

    /** Returns whether the key, and with it all state that it authenticated, has expired (rule K5). */
    boolean hasExpired(final KeyRing.Entry key, final KeyRing ring) {
        return !ring.holds(key);
    }

    /**
     * Returns whether the source of a datagram may become the peer's address (rule F7).
     *
     * @param isResponse whether the datagram responds to a challenge of this node, which a copied packet rarely does
     */
    boolean confirmsAddress(final boolean isResponse) {
        return isResponse;
    }
}

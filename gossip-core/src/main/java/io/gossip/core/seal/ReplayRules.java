package io.gossip.core.seal;

import io.gossip.spi.Lane;

/**
 * The rules that make a recorded packet worthless to whoever sends it again, apart from the cipher. In a class of their own, so that tests
 * can switch each off and see that it is missed. Stateless.
 */
class ReplayRules {
    /** @return whether that packet of a peer is from before the time that its lane looks back to */
    boolean isOver(final PeerSession peer, final Lane lane, final long number) {
        return peer.isOver(lane, number);
    }

    /** @return whether a packet says that it is for somebody, and this node is not the one */
    boolean isForAnother(final Envelope envelope, final Sealer own, final ChallengeNonces asked) {
        return envelope.hasAnswer() && !own.isOwnRun(envelope.answer()) && !asked.isLate(envelope.answer());
    }

    /** @return whether a key cannot be used any more, and with it all that came under it */
    boolean hasEnded(final KeyRing.Held key, final KeyRing ring) {
        return !ring.holds(key);
    }

    /**
     * @param isAnswer whether a datagram answers a question of this node; a copy that somebody else sends seldom does
     * @return whether its sender is where it came from
     */
    boolean showsPlace(final boolean isAnswer) {
        return isAnswer;
    }
}

package io.gossip.core.seal;

import io.gossip.NodeAddress;
import io.gossip.spi.Lane;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** What is known of a run of somebody else's transport that has proven to be no replay. */
final class PeerSession {
    /** Packets that tell it of a change: one that gets through is enough. */
    private static final int TELLINGS = 8;
    /** Above all numbers. */
    private static final long NO_NUMBER = Long.MAX_VALUE;

    final long run;
    /** For each key under which something came; mostly there is one. */
    private final List<Seen> seen = new ArrayList<>(1);

    private final int[] keys = new int[KeyList.MAX_KEYS];
    private int keyCount;
    /** When the last question was asked that it has answered. */
    private long provenNs;
    /** The key of that answer, null when it does not count any more. */
    private KeyRing.Held provenUnder;
    /** The number of that answer, with which datagrams begin to count. */
    private long packetsFrom = NO_NUMBER;
    /** The same of the answer before: messages may be long under way. */
    private long messagesFrom = NO_NUMBER;

    private long heardNs;
    /** Where its datagrams come from, or null. */
    private NodeAddress source;
    /** Whether nobody else was heard there since. */
    private boolean isFound;
    /** Where it says it is, or null. */
    private NodeAddress told;
    /** Whether it has said of a packet that it is for this node. */
    private boolean knowsThisNode;
    /** Packets to it that still tell this node's keys. */
    private int tellings;

    /** The numbers that came under one key. Those of another say nothing about them: somebody may have had it who should not. */
    private static final class Seen {
        private final KeyRing.Held key;
        private final ReplayWindow packets = new ReplayWindow();
        private final ReplayWindow messages = new ReplayWindow();

        Seen(final KeyRing.Held key) {
            this.key = key;
        }
    }

    PeerSession(final long run) {
        this.run = run;
    }

    /**
     * It has answered a question.
     *
     * @param askedNs when that was asked: it was there later
     * @param key of the answer
     * @param number of the answer
     * @param freshNs how long an answer is good for, at the most twice that time
     */
    void prove(final long askedNs, final KeyRing.Held key, final long number, final long freshNs) {
        if (provenUnder == null || askedNs > provenNs) {
            // After a long silence the answer before says nothing of how old a message is.
            messagesFrom = isBelieved(askedNs, freshNs) ? Math.min(packetsFrom, number) : number;
            packetsFrom = number;
            provenNs = askedNs;
            provenUnder = key;
        }
    }

    /** What it has proven may be long ago: it is to answer anew before it is believed. */
    void doubt() {
        provenUnder = null;
    }

    /** @return whether it is certain to have been there within twice that time */
    boolean isBelieved(final long nowNs, final long freshNs) {
        return provenUnder != null && nowNs - provenNs <= 2 * freshNs;
    }

    /** @return whether a packet to it under that key is to ask it again */
    boolean isToBeAsked(final long nowNs, final long freshNs, final KeyRing.Held key) {
        return provenUnder == null
                || nowNs - provenNs > freshNs
                // What it has proven ends with the key.
                || (provenUnder.isLeaving() && !key.isLeaving());
    }

    /** @return whether that number is far below those that count */
    boolean isOver(final Lane lane, final long number) {
        return (lane == Lane.BEST_EFFORT ? packetsFrom : messagesFrom) - number >= ReplayWindow.SPAN;
    }

    /** @return whether the packet has not come before */
    boolean tryAdd(final Lane lane, final KeyRing.Held key, final long number) {
        final Seen under = seenUnder(key);
        return (lane == Lane.BEST_EFFORT ? under.packets : under.messages).tryAdd(number);
    }

    private Seen seenUnder(final KeyRing.Held key) {
        for (int i = 0; i < seen.size(); i++) {
            if (seen.get(i).key == key) {
                return seen.get(i);
            }
        }
        final Seen first = new Seen(key);
        seen.add(first);
        return first;
    }

    /** Forgets what it has shown under keys that have ended. */
    void forget(final Predicate<KeyRing.Held> hasEnded) {
        seen.removeIf(under -> hasEnded.test(under.key));
        if (provenUnder != null && hasEnded.test(provenUnder)) {
            provenUnder = null;
            packetsFrom = NO_NUMBER;
            messagesFrom = NO_NUMBER;
        }
    }

    void onHeard(final long nowNs) {
        heardNs = nowNs;
    }

    long heardNs() {
        return heardNs;
    }

    NodeAddress source() {
        return source;
    }

    void source(final NodeAddress value) {
        source = value;
    }

    /** @return whether looking there leads to it */
    boolean isFound() {
        return isFound;
    }

    void found(final boolean value) {
        isFound = value;
    }

    NodeAddress told() {
        return told;
    }

    void told(final NodeAddress value) {
        told = value;
    }

    boolean knowsThisNode() {
        return knowsThisNode;
    }

    /** It has said of a packet that it is for this node. */
    void onNamed() {
        knowsThisNode = true;
    }

    /** It has told its keys. */
    void takeKeys(final Envelope envelope) {
        keyCount = envelope.keyCount();
        for (int i = 0; i < keyCount; i++) {
            keys[i] = envelope.key(i);
        }
    }

    boolean holds(final int keyId) {
        for (int i = 0; i < keyCount; i++) {
            if (keys[i] == keyId) {
                return true;
            }
        }
        return false;
    }

    /** This node's keys have changed, or it does not go by them. */
    void tell() {
        tellings = TELLINGS;
    }

    /** @return whether the next packet to it tells this node's keys */
    boolean tryTell() {
        return tellings > 0 && tellings-- > 0;
    }
}

package io.gossip.core.seal;

import io.gossip.NodeAddress;
import io.gossip.spi.Lane;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** State of a peer's session that has responded to a challenge: its replay windows, keys and addresses. Not thread-safe. */
final class PeerSession {
    /** Number of packets that repeat a key announcement, in case some are lost. */
    private static final int KEY_ANNOUNCEMENTS = 8;
    /** Greater than every sequence number. */
    private static final long NO_NUMBER = Long.MAX_VALUE;

    final long sessionId;
    /** One entry for each key that the peer has used, usually one. */
    private final List<KeyWindows> windows = new ArrayList<>(1);

    private final int[] keys = new int[KeyList.MAX_KEYS];
    private int keyCount;
    /** When the newest nonce that the peer has echoed was first issued. */
    private long verifiedNs;
    /** The key of that response, or null if the verification has been invalidated. */
    private KeyRing.Entry verifiedKey;
    /** The sequence number of that response. Datagrams that are a whole replay window older are stale. */
    private long packetsFrom = NO_NUMBER;
    /** The same limit for the reliable lane. It lags by one response, because a message can be in transit for a long time. */
    private long messagesFrom = NO_NUMBER;

    private long lastReceivedNs;
    /** Whether a packet of the session has arrived since the last one that was sent to it. */
    private boolean hasAnswered;
    /** The source address of the peer's datagrams, or null. */
    private NodeAddress source;
    /** Whether the session table still maps the source address to this session. */
    private boolean isIndexed;
    /** The address that the peer has announced, or null. */
    private NodeAddress advertisedAddress;
    /** Whether the peer has addressed a packet to this node's session. */
    private boolean knowsThisNode;
    /** Number of further packets to the peer that will announce this node's keys. */
    private int announcementsLeft;

    /** The replay windows for one key. Keys do not share windows, so a compromised key cannot advance those of another. */
    private static final class KeyWindows {
        private final KeyRing.Entry key;
        private final ReplayWindow packets = new ReplayWindow();
        private final ReplayWindow messages = new ReplayWindow();

        KeyWindows(final KeyRing.Entry key) {
            this.key = key;
        }
    }

    PeerSession(final long sessionId) {
        this.sessionId = sessionId;
    }

    /**
     * Records a valid response to a challenge.
     *
     * @param issuedNs when the nonce was first issued; the peer was alive after that time
     * @param key the key of the response
     * @param number the sequence number of the response
     * @param freshNs the interval between challenges
     */
    void onVerified(final long issuedNs, final KeyRing.Entry key, final long number, final long freshNs) {
        if (verifiedKey == null || issuedNs > verifiedNs) {
            // If the previous verification has expired, it no longer bounds the age of a message.
            messagesFrom = isVerified(issuedNs, freshNs) ? Math.min(packetsFrom, number) : number;
            packetsFrom = number;
            verifiedNs = issuedNs;
            verifiedKey = key;
        }
    }

    /** Requires a new response to a challenge before further packets are accepted. */
    void invalidate() {
        verifiedKey = null;
    }

    /** Returns whether the peer has echoed a nonce that was issued within twice {@code freshNs}. */
    boolean isVerified(final long nowNs, final long freshNs) {
        return verifiedKey != null && nowNs - verifiedNs <= 2 * freshNs;
    }

    /** Returns whether the next packet to the peer, encrypted with the given key, should carry a challenge. */
    boolean needsChallenge(final long nowNs, final long freshNs, final KeyRing.Entry key) {
        return verifiedKey == null
                || nowNs - verifiedNs > freshNs
                // A verification expires with its key, so renew it with a key that stays.
                || (verifiedKey.isExpiring() && !key.isExpiring());
    }

    /** Returns whether the sequence number precedes the lane's limit by at least a replay window. */
    boolean isStale(final Lane lane, final long number) {
        return (lane == Lane.BEST_EFFORT ? packetsFrom : messagesFrom) - number >= ReplayWindow.SPAN;
    }

    /** Adds the sequence number to the replay window and returns whether it is new. */
    boolean tryAdd(final Lane lane, final KeyRing.Entry key, final long number) {
        final KeyWindows ofKey = windowsOf(key);
        return (lane == Lane.BEST_EFFORT ? ofKey.packets : ofKey.messages).tryAdd(number);
    }

    private KeyWindows windowsOf(final KeyRing.Entry key) {
        for (int i = 0; i < windows.size(); i++) {
            if (windows.get(i).key == key) {
                return windows.get(i);
            }
        }
        final KeyWindows first = new KeyWindows(key);
        windows.add(first);
        return first;
    }

    /** Discards the replay windows and the verification that belong to expired keys. */
    void forget(final Predicate<KeyRing.Entry> hasExpired) {
        windows.removeIf(ofKey -> hasExpired.test(ofKey.key));
        if (verifiedKey != null && hasExpired.test(verifiedKey)) {
            verifiedKey = null;
            packetsFrom = NO_NUMBER;
            messagesFrom = NO_NUMBER;
        }
    }

    void onReceived(final long nowNs) {
        lastReceivedNs = nowNs;
        hasAnswered = true;
    }

    void onSent() {
        hasAnswered = false;
    }

    boolean hasAnswered() {
        return hasAnswered;
    }

    long lastReceivedNs() {
        return lastReceivedNs;
    }

    NodeAddress source() {
        return source;
    }

    void source(final NodeAddress value) {
        source = value;
    }

    boolean isIndexed() {
        return isIndexed;
    }

    void indexed(final boolean value) {
        isIndexed = value;
    }

    NodeAddress advertisedAddress() {
        return advertisedAddress;
    }

    void advertisedAddress(final NodeAddress value) {
        advertisedAddress = value;
    }

    boolean knowsThisNode() {
        return knowsThisNode;
    }

    void onAddressedToThisNode() {
        knowsThisNode = true;
    }

    /** Stores the key ids that the peer has announced. */
    void updateKeys(final Envelope envelope) {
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

    /** Schedules an announcement of this node's keys, because they have changed or the peer uses an outdated one. */
    void announceKeys() {
        announcementsLeft = KEY_ANNOUNCEMENTS;
    }

    /** Returns whether the next packet should announce this node's keys, and counts the announcement. */
    boolean tryAnnounceKeys() {
        return announcementsLeft > 0 && announcementsLeft-- > 0;
    }
}

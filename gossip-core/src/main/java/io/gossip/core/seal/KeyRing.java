package io.gossip.core.seal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The keys that a node can use at present, over all its runs: those listed, and for a while those that are listed no more, since others may
 * not know yet. Packets without an envelope are the oldest key of all. One thread at a time.
 */
public final class KeyRing {
    private static final long LISTED = Long.MAX_VALUE;

    private final KeySupply supply;
    private final long graceNs;
    /** Those with an envelope, newest first. */
    final List<Held> held = new ArrayList<>();
    /** Until when packets without an envelope are sent and taken: {@link #LISTED}, a time, or null for not at all. */
    private Held plain;

    private int version;

    /** One that can be used. */
    static final class Held {
        /** Null for packets without an envelope. */
        final KeyCipher cipher;

        private long untilNs = LISTED;
        private boolean wasUsed;
        private long usedNs;

        Held(final KeyCipher cipher) {
            this.cipher = cipher;
        }

        int id() {
            return cipher == null ? KeyId.PLAIN : cipher.id;
        }

        /** @return whether it is listed no more, and ends before long */
        boolean isLeaving() {
            return untilNs != LISTED;
        }

        /** A packet came under it. */
        void onUse(final long nowNs) {
            wasUsed = true;
            usedNs = nowNs;
        }

        /** @return when a packet came under it last; empty for never */
        Optional<Long> usedNs() {
            return wasUsed ? Optional.of(usedNs) : Optional.empty();
        }

        /** @return when it ends; empty for one that is listed */
        Optional<Long> untilNs() {
            return untilNs == LISTED ? Optional.empty() : Optional.of(untilNs);
        }
    }

    /**
     * @param first the keys to begin with
     * @param supply asked for others all the time
     * @param graceNs how long one that is listed no more can be used
     */
    public KeyRing(final KeySet first, final KeySupply supply, final long graceNs) {
        this.supply = supply;
        this.graceNs = graceNs;
        takeOver(first, 0);
    }

    /** Time has come to here: takes over what is new, and lets go of what is over. */
    void at(final long nowNs) {
        final KeySet listed = supply.nextOrNull(nowNs);
        if (listed != null) {
            takeOver(listed, nowNs);
            version++;
        }
        if (isAnyOver(nowNs)) {
            held.removeIf(key -> key.untilNs <= nowNs);
            plain = plain != null && plain.untilNs <= nowNs ? null : plain;
            version++;
        }
    }

    private boolean isAnyOver(final long nowNs) {
        for (int i = held.size() - 1; i >= 0; i--) {
            if (held.get(i).untilNs <= nowNs) {
                return true;
            }
        }
        return plain != null && plain.untilNs <= nowNs;
    }

    private void takeOver(final KeySet listed, final long nowNs) {
        final List<Held> before = List.copyOf(held);
        held.clear();
        for (final KeyCipher cipher : listed.keys()) {
            final Held known = find(before, cipher.id);
            held.add(known == null || !known.cipher.isSameKey(cipher) ? new Held(cipher) : known);
            held.get(held.size() - 1).untilNs = LISTED;
        }
        for (final Held former : before) {
            if (find(held, former.id()) == null && !listed.revoked().contains(former.id())) {
                leave(former, nowNs);
                held.add(former);
            }
        }
        if (listed.isPlain()) {
            plain = plain == null ? new Held(null) : plain;
            plain.untilNs = LISTED;
        } else if (listed.revoked().contains(KeyId.PLAIN)) {
            plain = null;
        } else if (plain != null) {
            leave(plain, nowNs);
        }
    }

    private void leave(final Held key, final long nowNs) {
        key.untilNs = key.untilNs == LISTED ? nowNs + graceNs : key.untilNs;
    }

    private static Held find(final List<Held> keys, final int id) {
        for (int i = 0; i < keys.size(); i++) {
            if (keys.get(i).id() == id) {
                return keys.get(i);
            }
        }
        return null;
    }

    /** @return rises with each change of what can be used */
    int version() {
        return version;
    }

    /** @return the key of that id, {@link KeyId#PLAIN} included; null when it cannot be used */
    Held findOrNull(final int id) {
        return id == KeyId.PLAIN ? plain : find(held, id);
    }

    /** @return whether it can still be used */
    boolean holds(final Held key) {
        return findOrNull(key.id()) == key;
    }

    /** @return the newest key, which is plain only when there is no other */
    Held newest() {
        return held.isEmpty() ? plain : held.get(0);
    }

    /** @return what whoever has any key in common with this node most likely has */
    Held oldest() {
        return plain == null ? held.get(held.size() - 1) : plain;
    }

    /** @return the newest key that both have; the oldest when there is none, or it is not known */
    Held commonWith(final PeerSession peer) {
        for (int i = 0; i < held.size(); i++) {
            if (peer.holds(held.get(i).id())) {
                return held.get(i);
            }
        }
        return oldest();
    }

    /** @return all, newest first, and plain as the last if it can be used */
    List<Held> all() {
        final List<Held> all = new ArrayList<>(held);
        if (plain != null) {
            all.add(plain);
        }
        return all;
    }

    /** Copies the ids of the newest ones, plain among them. */
    int copyIds(final int[] ids) {
        int count = 0;
        for (; count < held.size() && count < ids.length; count++) {
            ids[count] = held.get(count).id();
        }
        if (plain != null && count < ids.length) {
            ids[count++] = KeyId.PLAIN;
        }
        return count;
    }

    /** The ids, newest first. */
    @Override
    public String toString() {
        final StringBuilder ids = new StringBuilder();
        for (final Held key : held) {
            ids.append(ids.isEmpty() ? "" : ", ").append(key.cipher);
        }
        if (plain != null) {
            ids.append(ids.isEmpty() ? "" : ", ").append(KeyId.PLAIN_NAME);
        }
        return ids.toString();
    }
}

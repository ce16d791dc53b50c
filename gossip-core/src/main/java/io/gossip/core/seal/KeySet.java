package io.gossip.core.seal;

import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * What a {@link KeyList} lists, ready for use: made where there is time for it, and handed to the thread that seals.
 *
 * @param keys newest first
 * @param isPlain whether packets without an envelope are the oldest of them
 * @param revoked ids of keys that nobody may use any more
 */
public record KeySet(List<KeyCipher> keys, boolean isPlain, Set<Integer> revoked) {
    /** Copies. */
    public KeySet {
        keys = List.copyOf(keys);
        revoked = Set.copyOf(revoked);
    }

    /**
     * @param list what to make ready
     * @param ciphers makes one of a key, or gives the one that nodes of the same thread have
     */
    public static KeySet of(final KeyList list, final Function<SealKey, KeyCipher> ciphers) {
        return new KeySet(list.keys().stream().map(ciphers).toList(), list.isPlain(), list.revoked());
    }

    /**
     * The same with ciphers of its own, for a process that may not have used any yet.
     *
     * @throws io.gossip.GossipException when this JVM's are no good
     */
    public static KeySet checked(final KeyList list) {
        AesSiv.selfTest();
        return of(list, KeyCipher::new);
    }
}

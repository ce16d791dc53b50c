package io.gossip.core.seal;

import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * A {@link KeyList} with initialised ciphers. Initialisation can be slow, so it is done outside the protocol thread.
 *
 * @param keys the ciphers, newest first
 * @param isPlain whether unencrypted packets are permitted
 * @param revoked the ids of revoked keys
 */
public record KeySet(List<KeyCipher> keys, boolean isPlain, Set<Integer> revoked) {
    /** Copies the collections. */
    public KeySet {
        keys = List.copyOf(keys);
        revoked = Set.copyOf(revoked);
    }

    /**
     * Creates the set for a list.
     *
     * @param ciphers creates the cipher for a key, or returns one that nodes on the same thread share
     */
    public static KeySet of(final KeyList list, final Function<SealKey, KeyCipher> ciphers) {
        return new KeySet(list.keys().stream().map(ciphers).toList(), list.isPlain(), list.revoked());
    }

    /**
     * Tests the JVM's AES implementation, and then creates a set with new ciphers.
     *
     * @throws io.gossip.GossipException if AES is unavailable or gives wrong results
     */
    public static KeySet checked(final KeyList list) {
        AesSiv.selfTest();
        return of(list, KeyCipher::new);
    }
}

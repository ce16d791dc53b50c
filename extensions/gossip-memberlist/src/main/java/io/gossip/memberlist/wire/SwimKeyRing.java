package io.gossip.memberlist.wire;

import java.util.ArrayList;
import java.util.List;

/**
 * Keys of AES. The first encrypts, all are tried to decrypt: that is how a cluster changes its key while it runs. Immutable.
 *
 * @param keys each of 16, 24 or 32 bytes; none to leave everything in the clear
 */
public record SwimKeyRing(List<Bytes> keys) {
    /** Nothing is encrypted. */
    public static final SwimKeyRing NONE = new SwimKeyRing(List.of());

    public SwimKeyRing {
        keys = List.copyOf(keys);
    }

    /** @return whether AES has keys of this length in bytes */
    public static boolean isKeyLength(final int length) {
        return length == 16 || length == 24 || length == 32;
    }

    /** @return the same with one more key, which only decrypts */
    public SwimKeyRing with(final Bytes key) {
        if (keys.contains(key)) {
            return this;
        }
        final List<Bytes> more = new ArrayList<>(keys);
        more.add(key);
        return new SwimKeyRing(more);
    }

    /** @return the same without a key */
    public SwimKeyRing without(final Bytes key) {
        return new SwimKeyRing(keys.stream().filter(held -> !held.equals(key)).toList());
    }

    /** @return the same keys, of which this one encrypts */
    public SwimKeyRing encryptingWith(final Bytes key) {
        final List<Bytes> sorted = new ArrayList<>(List.of(key));
        sorted.addAll(without(key).keys);
        return new SwimKeyRing(sorted);
    }

    public boolean isEmpty() {
        return keys.isEmpty();
    }

    /** Says nothing of the keys: this may end up in a log. */
    @Override
    public String toString() {
        return "KeyRing[" + keys.size() + "]";
    }
}

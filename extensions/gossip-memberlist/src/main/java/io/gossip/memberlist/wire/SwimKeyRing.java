package io.gossip.memberlist.wire;

import java.util.ArrayList;
import java.util.List;

/**
 * An immutable list of AES keys. The first encrypts and all decrypt, which permits key rotation in a running cluster.
 *
 * @param keys keys of 16, 24 or 32 bytes; empty to disable encryption
 */
public record SwimKeyRing(List<Bytes> keys) {
    /** Nothing is encrypted. */
    public static final SwimKeyRing NONE = new SwimKeyRing(List.of());

    public SwimKeyRing {
        keys = List.copyOf(keys);
    }

    /** Returns whether this is a valid AES key length in bytes. */
    public static boolean isKeyLength(final int length) {
        return length == 16 || length == 24 || length == 32;
    }

    /** Returns a ring with the key appended, unless it is already present. */
    public SwimKeyRing with(final Bytes key) {
        if (keys.contains(key)) {
            return this;
        }
        final List<Bytes> more = new ArrayList<>(keys);
        more.add(key);
        return new SwimKeyRing(more);
    }

    /** Returns a ring without the key. */
    public SwimKeyRing without(final Bytes key) {
        return new SwimKeyRing(keys.stream().filter(held -> !held.equals(key)).toList());
    }

    /** Returns a ring in which the given key is the first. */
    public SwimKeyRing encryptingWith(final Bytes key) {
        final List<Bytes> sorted = new ArrayList<>(List.of(key));
        sorted.addAll(without(key).keys);
        return new SwimKeyRing(sorted);
    }

    public boolean isEmpty() {
        return keys.isEmpty();
    }

    /** Omits the keys, because the result may be logged. */
    @Override
    public String toString() {
        return "KeyRing[" + keys.size() + "]";
    }
}

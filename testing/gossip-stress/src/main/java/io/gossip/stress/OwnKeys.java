package io.gossip.stress;

import io.gossip.StoreKey;
import io.gossip.store.OwnerStore;
import org.agrona.DirectBuffer;

/** Keys that this node writes itself, and how they are looked at. */
final class OwnKeys {
    static final StoreKey<Long> LEFT = StoreKey.int64("left");
    static final StoreKey<Long> RIGHT = StoreKey.int64("right");
    static final StoreKey<Long> GONE = StoreKey.int64("gone");
    static final StoreKey<String> TEXT = StoreKey.utf8("text");

    private OwnKeys() {}

    /** Returns a text of that length in which each byte tells the length. */
    static String text(final int length) {
        return Character.toString(' ' + length).repeat(length);
    }

    /** Returns the length of a {@link #text}, or {@link Rounds#TORN} if the bytes are not one. */
    static int lengthIfWhole(final DirectBuffer buffer, final int offset, final int length) {
        for (int i = 0; i < length; i++) {
            if (buffer.getByte(offset + i) != ' ' + length) {
                return Rounds.TORN;
            }
        }
        return length;
    }

    /** Does the same for the value that this node shows under {@link #TEXT}. */
    static int textLength(final OwnerStore store) {
        final int[] seen = {Rounds.TORN};
        store.reader()
                .read(
                        Rounds.SELF,
                        TEXT,
                        (counter, nonce, version, buffer, offset, length) ->
                                seen[0] = lengthIfWhole(buffer, offset, length));
        return seen[0];
    }

    /** Writes both keys in one publish. */
    static void putBoth(final OwnerStore store, final long value) {
        store.self().batch(batch -> batch.put(LEFT, value).put(RIGHT, value));
    }

    /** @return the value this node shows under the key, or 0 when there is none */
    static long value(final OwnerStore store, final StoreKey<Long> key) {
        final long[] seen = new long[1];
        store.reader()
                .read(
                        Rounds.SELF,
                        key,
                        (counter, nonce, version, buffer, offset, length) ->
                                seen[0] = key.codec().decode(buffer, offset, length));
        return seen[0];
    }
}

package io.gossip.store;

import org.agrona.DirectBuffer;

/**
 * Follows the value of one key of one owner, and holds a private copy of it. Lock-free, and allocates only for a longer
 * value than before. Not thread-safe.
 *
 * @see OwnerReader#cursor
 */
public interface ValueCursor {
    /**
     * Brings the copy up to date. The other methods describe it until the next call, and only if there is a value.
     *
     * @return whether the owner has a value under the key
     */
    boolean refresh();

    /** {@return the counter of the generation that the value belongs to} */
    long counter();

    /** {@return the nonce of the generation that the value belongs to} */
    long nonce();

    /** {@return the buffer that holds the copy} */
    DirectBuffer buffer();

    /** {@return where the value starts in the buffer} */
    int offset();

    /** {@return the length of the value in bytes} */
    int length();

    /** {@return the value as a little-endian number, if it has 8 bytes} */
    long bits();
}

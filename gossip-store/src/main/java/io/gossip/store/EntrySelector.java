package io.gossip.store;

import io.gossip.spi.annotation.Internal;
import org.agrona.DirectBuffer;

/**
 * Chooses the entries that {@link OwnerReader#select} copies, by key and by ranges of versions. The ranges must be ascending and must
 * not overlap. By default there is one range, which holds all versions.
 */
@FunctionalInterface
public interface EntrySelector {
    /**
     * Tests a key in place. If a write interferes, the bytes are arbitrary and the read starts again, so this method must accept any
     * bytes and have no side effects.
     *
     * @param buffer holds the key in UTF-8, and is valid only during the call
     * @param offset where the key starts
     * @param length the length of the key in bytes
     * @return whether the entry is wanted
     */
    boolean selects(DirectBuffer buffer, int offset, int length);

    /** {@return whether values are copied; if not, the selected entries are visited with empty values} */
    default boolean includesValues() {
        return true;
    }

    /**
     * Returns whether a read of this node's record may omit the overwrites that are not folded yet. It does so only if overwrites keep
     * interfering while another thread holds the writers' lock, and then reports an older version than earlier reads may have seen.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag")
    default boolean acceptsFoldedVersion() {
        return false;
    }

    /** {@return the number of version ranges, at least 1} */
    default int rangeCount() {
        return 1;
    }

    /**
     * {@return the version above which a range starts}
     *
     * @param range the index of the range
     */
    default long fromVersionExclusive(final int range) {
        return 0;
    }

    /**
     * {@return the last version of a range}
     *
     * @param range the index of the range
     */
    default long toVersion(final int range) {
        return Long.MAX_VALUE;
    }
}

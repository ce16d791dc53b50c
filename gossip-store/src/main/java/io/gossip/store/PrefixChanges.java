package io.gossip.store;

import io.gossip.KeyPrefix;
import java.util.Arrays;
import java.util.function.LongSupplier;

/**
 * Counts the changes of the peers' keys under some prefixes, so that a cache of their values can validate itself with one load.
 *
 * <p>Each count is a sequence lock. The merging thread makes it odd before a change can become visible, and even afterwards. A thread that
 * has read a changed value therefore never gets the earlier count. A delta of other keys does not write to the count.
 */
final class PrefixChanges {
    private Count[] counts = {};

    private static final class Count implements LongSupplier {
        final KeyPrefix<?> prefix;
        volatile long sequence;

        Count(final KeyPrefix<?> prefix) {
            this.prefix = prefix;
        }

        void begin() {
            final long current = sequence;
            sequence = current | 1;
        }

        void end() {
            final long current = sequence;
            if ((current & 1) != 0) {
                sequence = current + 1;
            }
        }

        @Override
        public long getAsLong() {
            final long current = sequence;
            return (current & 1) == 0 ? current : -1;
        }
    }

    /** See {@link Replica#countChanges}. */
    LongSupplier add(final KeyPrefix<?> prefix) {
        final Count count = new Count(prefix);
        counts = Arrays.copyOf(counts, counts.length + 1);
        counts[counts.length - 1] = count;
        return count;
    }

    /** Begins a change of each prefix that the chunk may affect. {@link #end} must follow. */
    void beginMerge(final PeerRecord owner, final ChunkSource chunk) {
        if (counts.length == 0) {
            return;
        }
        // These chunks can change keys that they do not contain.
        if (chunk.isReset() || owner.stage() != null || owner.compareLife(chunk.counter(), chunk.nonce()) != 0) {
            beginAll();
        } else if (chunk.toVersion() > owner.version()) {
            beginDelta(chunk);
        }
    }

    private void beginDelta(final ChunkSource chunk) {
        if (!chunk.rewind()) {
            beginAll();
            return;
        }
        while (chunk.next()) {
            for (final Count count : counts) {
                if (count.prefix.matches(chunk.entryBuffer(), chunk.keyOffset(), chunk.keyLength())) {
                    count.begin();
                }
            }
        }
    }

    /** Begins a change of all prefixes. {@link #end} must follow. */
    void beginAll() {
        for (final Count count : counts) {
            count.begin();
        }
    }

    void end() {
        for (final Count count : counts) {
            count.end();
        }
    }
}

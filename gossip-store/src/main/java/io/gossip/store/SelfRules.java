package io.gossip.store;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The owner's rules, one method each, named by the letters of docs/merge.md. Stateless; overridden only by tests, as
 * {@link MergeRules}.
 */
class SelfRules {
    /** Rule G': a higher life than mine is around. */
    boolean isHigherLife(final View own, final long counter, final long nonce) {
        return own.compareLife(counter, nonce) < 0;
    }

    /** Rule G': writes of my life are around that I do not know: a rolled-back journal, a forger. */
    boolean isHigherVersion(final View own, final long counter, final long nonce, final long version) {
        return own.compareLife(counter, nonce) == 0 && version > own.version();
    }

    /** Rule J: following such a counter would burn the numbers above it; peers will forget it. */
    boolean isCounterUnbelievable(final View own, final long counter) {
        return counter - own.counter() > MergeRules.MAX_COUNTER_STEP;
    }

    /** Rule P: the purge floor never goes back. */
    boolean isPurgeForward(final View own, final long upToVersion) {
        return upToVersion > own.purgeFloor();
    }

    /** An event that is cleaned up keeps its number if it is the last one: by it others count what they missed. */
    boolean keepsNumber(final long event, final long last) {
        return event == last;
    }

    /** A view is built and not yet visible; nothing happens here. Tests stop a writer at this point. */
    void beforePublish() {}

    /** Rule G': the live keys as writes 1..n of the new life, sorted by key, for one publish; the events that are there follow. */
    void republish(final View own, final Writes into) {
        final int[] live = IntStream.range(0, own.rows())
                .filter(row -> own.isCurrent(row) && own.isValue(row))
                .boxed()
                .sorted((a, b) -> Arrays.compareUnsigned(key(own, a), key(own, b)))
                .mapToInt(Integer::intValue)
                .toArray();
        for (int i = 0; i < live.length; i++) {
            into.add(own, live[i], i + 1);
        }
        long version = live.length;
        for (int row = own.currentFrom(0); row < own.rows(); row = own.currentFrom(row + 1)) {
            if (own.kind(row) == EntryKind.EVENT && own.valueLength(row) > 0) {
                into.add(own, row, ++version);
            }
        }
    }

    private static byte[] key(final View view, final int row) {
        final byte[] key = new byte[view.keyLength(row)];
        view.buffer().getBytes(view.keyIndex(row), key);
        return key;
    }
}

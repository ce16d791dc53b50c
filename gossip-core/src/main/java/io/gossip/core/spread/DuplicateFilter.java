package io.gossip.core.spread;

/**
 * Remembers recent broadcasts, so that a duplicate is not forwarded again. An entry that is evicted early sends a few members a second
 * copy. Detours have no hop limit, so those that evict each other keep circulating. In this set-associative table, that takes five live
 * entries in one set. Protocol thread only.
 */
final class DuplicateFilter {
    private static final int CAPACITY = 1 << 10;
    private static final int WAYS = 4;
    private static final long FIRST = 0x9E37_79B9_7F4A_7C15L;
    private static final long FACTOR = 0xBF58_476D_1CE4_E5B9L;

    private final long[] entries = new long[CAPACITY];

    /** Records a broadcast, and returns false if it is already known. */
    boolean tryAdd(final long owner, final int lifeTag, final long version, final long from, final long to) {
        final long entry = mix(mix(mix(mix(mix(FIRST, owner), lifeTag), version), from), to) | 1;
        final int set = (int) (entry >>> 33) & (CAPACITY - WAYS);
        for (int i = set; i < set + WAYS; i++) {
            if (entries[i] == entry) {
                return false;
            }
        }
        System.arraycopy(entries, set, entries, set + 1, WAYS - 1);
        entries[set] = entry;
        return true;
    }

    private static long mix(final long sum, final long value) {
        final long mixed = (sum ^ value) * FACTOR;
        return mixed ^ (mixed >>> 29);
    }
}

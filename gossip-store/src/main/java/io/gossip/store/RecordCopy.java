package io.gossip.store;

import io.gossip.Generation;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Entries of one version of this node's record, with the times to live of that moment. The journal encodes from such a copy,
 * so that writers wait only while bytes are copied. Not thread-safe.
 *
 * @see SelfWriter#copyAfter
 */
public final class RecordCopy {
    private final CopyBuffer entries = new CopyBuffer();
    private final Generation generation;
    private final long version;
    private final long purgeFloor;

    // Plain arrays, because they are filled under the lock.
    private String[] expiringKeys = {};
    private long[] timesLeftNs = {};
    private int expiringCount;

    RecordCopy(final View view, final long versionExclusive) {
        generation = view.generation();
        version = view.version();
        purgeFloor = view.purgeFloor();
        if (versionExclusive == 0) {
            entries.reserve(view.header(ViewDescriptor.ENTRY_BYTES_OFFSET));
        }
        entries.addEntriesAfter(view, versionExclusive);
    }

    void addTimeLeft(final String key, final long leftNs) {
        if (expiringCount == expiringKeys.length) {
            expiringKeys = Arrays.copyOf(expiringKeys, 2 * expiringCount + 1);
            timesLeftNs = Arrays.copyOf(timesLeftNs, 2 * expiringCount + 1);
        }
        expiringKeys[expiringCount] = key;
        timesLeftNs[expiringCount++] = leftNs;
    }

    /** {@return the generation of the record} */
    public Generation generation() {
        return generation;
    }

    /** {@return the version of the record} */
    public long version() {
        return version;
    }

    /** {@return the version up to which tombstones are purged, or 0} */
    public long purgeFloor() {
        return purgeFloor;
    }

    /**
     * Visits the copied entries by rising version.
     *
     * @param visitor receives each entry
     */
    public void forEachEntry(final EntryVisitor visitor) {
        entries.forEachEntry(visitor);
    }

    /** {@return a new map of the remaining nanoseconds of each copied or requested key that has a time to live} */
    public Map<String, Long> timesLeftNs() {
        final Map<String, Long> byKey = new HashMap<>();
        for (int i = 0; i < expiringCount; i++) {
            byKey.put(expiringKeys[i], timesLeftNs[i]);
        }
        return byKey;
    }
}

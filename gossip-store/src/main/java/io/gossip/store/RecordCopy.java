package io.gossip.store;

import io.gossip.Generation;
import io.gossip.spi.annotation.Internal;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Entries of one version of this node's record, with the times to live of that moment. The journal encodes from such a copy,
 * so that writers wait only while bytes are copied. Not thread-safe.
 *
 * @see SelfWriter#copyAfter
 */
public final class RecordCopy {
    /** A larger buffer is held only weakly between copies, so it takes no heap that is needed otherwise. */
    private static final int MAX_KEPT_LENGTH = 256 << 10;

    /** A copy does not keep a buffer alive that is more than this many times as large. */
    private static final int MAX_OVERSIZE = 4;

    private static final String[] NO_KEYS = {};
    private static final long[] NO_TIMES = {};

    private final SelfRecord source;
    private CopyBuffer small = new CopyBuffer();
    private WeakReference<CopyBuffer> large = new WeakReference<>(null);
    private CopyBuffer entries = small;
    private Generation generation = Generation.NONE;
    private long version;
    private long purgeFloor;

    // Plain arrays, because they are filled under the lock.
    private String[] expiringKeys = NO_KEYS;
    private long[] timesLeftNs = NO_TIMES;
    private int expiringCount;

    RecordCopy(final SelfRecord source) {
        this.source = source;
    }

    /**
     * Copies the same record again as {@link SelfWriter#copyAfter} does, but reuses this object and its buffer.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag")
    public void refill(final long versionExclusive, final List<String> furtherKeys, final long nowNs) {
        clear();
        source.copyTo(this, versionExclusive, furtherKeys, nowNs);
    }

    /**
     * Drops the entries and their times to live, and releases a large buffer.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag")
    public void clear() {
        if (small.buffer().capacity() > MAX_KEPT_LENGTH) {
            small = new CopyBuffer();
        }
        entries = small;
        entries.clear();
        expiringKeys = NO_KEYS;
        timesLeftNs = NO_TIMES;
        expiringCount = 0;
    }

    /**
     * {@return whether {@link #timesLeftNs} has any entry}
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag")
    public boolean hasTimesLeft() {
        return expiringCount > 0;
    }

    void addEntries(final View view, final long versionExclusive) {
        if (generation.counter() != view.counter() || generation.nonce() != view.nonce()) {
            generation = view.generation();
        }
        version = view.version();
        purgeFloor = view.purgeFloor();
        final int length = versionExclusive == 0
                ? view.header(ViewDescriptor.ENTRY_BYTES_OFFSET)
                : DeltaSnapshot.lengthOf(view, versionExclusive, version);
        if (length > MAX_KEPT_LENGTH) {
            entries = largeBuffer(length);
        }
        entries.reserve(length);
        entries.addEntriesAfter(view, versionExclusive);
    }

    /** Replaces a buffer that is too small instead of enlarging it, which would need the heap for both. */
    private CopyBuffer largeBuffer(final int length) {
        CopyBuffer buffer = large.get();
        if (buffer == null || buffer.buffer().capacity() < length) {
            buffer = new CopyBuffer();
            large = new WeakReference<>(buffer);
        }
        buffer.clear();
        return buffer.buffer().capacity() / MAX_OVERSIZE > length ? new CopyBuffer() : buffer;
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

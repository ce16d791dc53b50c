package io.gossip.store;

import io.gossip.StoreKey;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Lock-free overwrites of values of up to 8 bytes. They have a version and are visible on this node at once, and are
 * <em>folded</em> into the record's log later.
 *
 * <p>Each key has a <em>cell</em> of two <em>banks</em>, and each bank points to a preallocated <em>node</em> that holds a
 * value. The head and the banks are words of this layout:
 *
 * <pre>
 *  | 0 | sequence: the version minus that at creation | node | closed | bank |
 * </pre>
 *
 * A writer fills a spare node and swings the head to it by compare-and-set, which gives the write its version. It then
 * installs the head's word in the current bank of its cell, and keeps the displaced node as the spare. A thread that finds
 * the head's write not installed installs it, so a stalled writer stops no other thread.
 *
 * <p>The holder of the writers' lock may <em>freeze</em> the current bank, which then holds the state of exactly one version
 * while writers continue in the other. It <em>closes</em> the head for any other change. A table has a fixed size: to grow,
 * it is left closed and replaced by a {@link #successor}.
 *
 * <p><b>Memory ordering.</b> The argument uses only the Java memory model, so it holds on weakly ordered processors. The
 * head, the banks, the dirty bits and the folded version are volatile, so all threads agree on the order of their changes.
 *
 * <ol>
 *   <li>A node is filled before the compare-and-set that puts it into the head. A thread that reads that word, from the head
 *       or from a bank, therefore sees the node's contents or later ones.
 *   <li>The head advances only after its write is installed. A thread that has called {@link #head} therefore sees every
 *       write up to that version in the banks, and its dirty bit, which is set first.
 *   <li>A node is refilled only after it has left the head and its bank, by release stores. Readers use acquire loads and
 *       then read the word again. If they saw later contents, they also see the changed word and discard what they read.
 *   <li>The sequence in a bank only rises, so a late attempt to install fails. It may leave a dirty bit, which is harmless.
 *   <li>The key and the length of a cell change only while the head is closed, and the head then reopens with a higher
 *       sequence. A writer reads them after the head, so its compare-and-set fails if they were stale.
 *   <li>The folded version is raised after the log has the writes, and before their dirty bits are cleared or their cells
 *       are recycled. A reader that saw either change therefore sees the new folded version, and starts again.
 * </ol>
 */
final class OverwriteTable {
    static final int MAX_VALUE_LENGTH = Long.BYTES;

    private static final int MIN_CELLS = 4;
    /** Smaller tables are not worth shrinking. */
    private static final int MIN_SHRUNK_CELLS = 1 << 10;

    // One spare node is needed for each thread in mid-write.
    private static final int MIN_SPARES = 16;
    private static final int MAX_SPARES = 1 << 12;

    /** Words between the head and the spares, so that each has its own cache line. */
    private static final int STRIDE = 8;

    private static final int HEAD = STRIDE;
    private static final int FIRST_SPARE = HEAD + 2 * STRIDE;

    private static final long BANK = 1;
    private static final long CLOSED = 2;
    private static final int NODE_SHIFT = 2;
    private static final int NO_NODE = 0;

    private final long baseVersion;
    private final int sequenceShift;
    private final long nodeMask;
    private final int spareCount;
    private final CellIndex index;
    // By cell: the length of its value.
    private final byte[] lengths;
    private final AtomicLongArray headAndSpares;
    // By position, which is twice the cell plus the bank.
    private final AtomicLongArray banks;
    // One bit for each position that was written since the last fold of its bank. Even words are of bank 0.
    private final AtomicLongArray dirty;
    // Two words for each node: its value, then its length (upper half) and position (lower half).
    private final AtomicLongArray nodes;

    private volatile long foldedVersion;
    private volatile boolean lacksSpares;

    // Guarded by the writers' lock.
    private long frozenHead;

    /** Creates a closed table without keys for a log at that version. */
    OverwriteTable(final long version) {
        this(version, MIN_CELLS, MIN_SPARES);
    }

    private OverwriteTable(final long version, final int cellCount, final int spareCount) {
        final int nodeCount = 1 + spareCount + 2 * cellCount;
        this.baseVersion = version;
        this.foldedVersion = version;
        this.sequenceShift = NODE_SHIFT + Integer.SIZE - Integer.numberOfLeadingZeros(nodeCount);
        this.nodeMask = (1L << sequenceShift) - (1L << NODE_SHIFT);
        this.spareCount = spareCount;
        this.index = new CellIndex(cellCount);
        this.lengths = new byte[cellCount];
        this.headAndSpares = new AtomicLongArray(FIRST_SPARE + spareCount * STRIDE);
        this.banks = new AtomicLongArray(2 * cellCount);
        this.dirty = new AtomicLongArray(2 * (cellCount / Long.SIZE + 1));
        this.nodes = new AtomicLongArray(2 * nodeCount);
        headAndSpares.setPlain(HEAD, CLOSED);
        for (int i = 0; i < spareCount; i++) {
            headAndSpares.setPlain(FIRST_SPARE + i * STRIDE, 1L + i);
        }
        for (int i = 0; i < banks.length(); i++) {
            banks.setPlain(i, (1L + spareCount + i) << NODE_SHIFT);
        }
    }

    /** Overwrites a value of the same length, given little endian. Returns false if the write has to take the lock. */
    boolean tryWrite(final StoreKey<?> key, final int length, final long bits) {
        final int cell = index.find(key);
        if (cell == CellIndex.ABSENT) {
            return false;
        }
        for (int i = 0; i < spareCount; i++) {
            final int spare = FIRST_SPARE + i * STRIDE;
            final int node =
                    headAndSpares.get(spare) == NO_NODE ? NO_NODE : (int) headAndSpares.getAndSet(spare, NO_NODE);
            if (node != NO_NODE) {
                final int unused = write(key, cell, node, length, bits);
                headAndSpares.setRelease(spare, unused);
                return unused != node;
            }
        }
        lacksSpares = true;
        return false;
    }

    /** Returns the displaced node, or the given one if nothing was written. */
    private int write(final StoreKey<?> key, final int cell, final int node, final int length, final long bits) {
        nodes.setRelease(2 * node, bits);
        while (true) {
            final long head = head();
            final long next = ((head & ~nodeMask) + (1L << sequenceShift)) | (long) node << NODE_SHIFT;
            if ((head & CLOSED) != 0 || !index.holds(cell, key) || lengths[cell] != length || next < 0) {
                return node;
            }
            final int position = 2 * cell + bank(head);
            final long displaced = banks.get(position);
            nodes.setRelease(2 * node + 1, (long) length << Integer.SIZE | position);
            if (headAndSpares.compareAndSet(HEAD, head, next)) {
                install(position, displaced, next);
                return node(displaced);
            }
            Backoff.spin(Backoff.MIN_SPINS);
        }
    }

    /** Returns the head, after installing its write if the writer has not done so yet. */
    private long head() {
        final long head = headAndSpares.get(HEAD);
        if (node(head) != NO_NODE) {
            final int position = (int) nodes.getAcquire(2 * node(head) + 1);
            final long displaced = banks.get(position);
            if (displaced < head && headAndSpares.get(HEAD) == head) {
                install(position, displaced, head);
            }
        }
        return head;
    }

    private void install(final int position, final long displaced, final long word) {
        final int cell = position >>> 1;
        final int at = 2 * (cell / Long.SIZE) + bank(word);
        final long bit = 1L << cell;
        long bits = dirty.get(at);
        while ((bits & bit) == 0 && !dirty.compareAndSet(at, bits, bits | bit)) {
            bits = dirty.get(at);
        }
        banks.compareAndSet(position, displaced, word);
    }

    private int node(final long word) {
        return (int) ((word & nodeMask) >>> NODE_SHIFT);
    }

    private static int bank(final long word) {
        return (int) (word & BANK);
    }

    private long versionOf(final long word) {
        return baseVersion + (word >>> sequenceShift);
    }

    /** Returns the version of the last write. The log may be ahead of a closed table. */
    long version() {
        return versionOf(head());
    }

    /** Returns a version up to which the log has all writes. */
    long foldedVersion() {
        return foldedVersion;
    }

    /**
     * Adds the last overwrite of a key to a list if it is above a version, and returns whether it is. The result is valid only
     * if the {@link #foldedVersion} is not above that version afterwards.
     */
    boolean read(final StoreKey<?> key, final long versionExclusive, final OverwriteList into) {
        final int cell = index.find(key);
        return cell != CellIndex.ABSENT && read(cell, versionExclusive, into);
    }

    private boolean read(final int cell, final long versionExclusive, final OverwriteList into) {
        while (true) {
            final long word = Math.max(banks.get(2 * cell), banks.get(2 * cell + 1));
            if (versionOf(word) <= versionExclusive) {
                return false;
            }
            if (tryAdd(cell, word, into)) {
                return true;
            }
        }
    }

    private boolean tryAdd(final int cell, final long word, final OverwriteList into) {
        final long bits = nodes.getAcquire(2 * node(word));
        final int length = (int) (nodes.getAcquire(2 * node(word) + 1) >>> Integer.SIZE);
        final boolean isValid = banks.get(2 * cell + bank(word)) == word;
        if (isValid) {
            into.add(index.key(cell), versionOf(word), length, bits);
        }
        return isValid;
    }

    /** Adds the last overwrite of each key between two versions. Returns false if a later write or a fold interfered. */
    boolean tryReadAll(final long versionExclusive, final long toVersion, final OverwriteList into) {
        for (int at = 0; at < dirty.length(); at += 2) {
            for (long bits = dirty.get(at) | dirty.get(at + 1); bits != 0; bits &= bits - 1) {
                if (read(firstCell(at, bits), versionExclusive, into) && into.maxVersion() > toVersion) {
                    return false;
                }
            }
        }
        return foldedVersion <= versionExclusive;
    }

    private static int firstCell(final int dirtyIndex, final long bits) {
        return dirtyIndex / 2 * Long.SIZE + Long.numberOfTrailingZeros(bits);
    }

    // The remaining methods need the writers' lock.

    /** Freezes a bank, unless a failed fold has left one frozen, and adds its writes above the log's version to a list. */
    void beginFold(final long logVersion, final OverwriteList into) {
        if (versionOf(frozenHead) <= foldedVersion) {
            frozenHead = toggle(BANK);
        }
        final int bank = bank(frozenHead);
        for (int at = bank; at < dirty.length(); at += 2) {
            for (long bits = dirty.get(at); bits != 0; bits &= bits - 1) {
                final int cell = firstCell(at, bits);
                final long word = banks.get(2 * cell + bank);
                if (versionOf(word) > logVersion) {
                    tryAdd(cell, word, into); // succeeds, because the bank is frozen
                }
            }
        }
    }

    /** Records that the log has the writes of the frozen bank. */
    void endFold() {
        foldedVersion = versionOf(frozenHead);
        for (int at = bank(frozenHead); at < dirty.length(); at += 2) {
            if (dirty.get(at) != 0) {
                dirty.set(at, 0);
            }
        }
    }

    private long toggle(final long flag) {
        while (true) {
            final long head = head();
            if (headAndSpares.compareAndSet(HEAD, head, (head & ~nodeMask) ^ flag)) {
                return head;
            }
        }
    }

    boolean isClosed() {
        return (headAndSpares.get(HEAD) & CLOSED) != 0;
    }

    void setClosed(final boolean isClosed) {
        if (isClosed != isClosed()) {
            toggle(CLOSED);
        }
    }

    /** Continues after a version that was written directly to the log. The table must be closed and folded. */
    void advanceTo(final long version) {
        foldedVersion = version;
        headAndSpares.set(HEAD, (version - baseVersion) << sequenceShift | CLOSED);
    }

    /** Accepts overwrites of that length for a key. Returns false if no cell is left. The table must be closed. */
    boolean tryEnable(final StoreKey<?> key, final int length) {
        int cell = index.find(key);
        if (cell == CellIndex.ABSENT) {
            if (index.size() == lengths.length) {
                return false;
            }
            cell = index.add(key);
        }
        lengths[cell] = (byte) length;
        return true;
    }

    /** Rejects overwrites of a key, and returns whether they were accepted. The table must be closed. */
    boolean disable(final StoreKey<?> key) {
        return index.remove(key);
    }

    boolean hasEnabledKeys() {
        return index.size() > 0;
    }

    /** Returns the highest version that fits into the head. */
    long maxVersion() {
        return versionOf(Long.MAX_VALUE);
    }

    /** Returns whether the table is out of sequence numbers at that version, needs more spares, or is mostly unused. */
    boolean needsSuccessor(final long version) {
        return version >= maxVersion()
                || needsMoreSpares()
                || (lengths.length > MIN_SHRUNK_CELLS && index.size() < lengths.length / 8);
    }

    private boolean needsMoreSpares() {
        return lacksSpares && spareCount < MAX_SPARES;
    }

    /** Returns a closed table for a log at that version, with the enabled keys and room for half as many more. */
    OverwriteTable successor(final long version) {
        final OverwriteTable next = new OverwriteTable(
                version, MIN_CELLS + index.size() + index.size() / 2, needsMoreSpares() ? 2 * spareCount : spareCount);
        for (int cell = 0; cell < lengths.length; cell++) {
            if (index.key(cell) != null) {
                next.tryEnable(index.key(cell), lengths[cell]);
            }
        }
        return next;
    }
}

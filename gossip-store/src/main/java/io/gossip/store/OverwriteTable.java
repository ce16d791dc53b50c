package io.gossip.store;

import io.gossip.StoreKey;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.BitSet;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Lock-free overwrites of values of up to 64 bytes. They have a version and are visible on this node at once, and are
 * <em>folded</em> into the record's log later.
 *
 * <p>A key gets a <em>cell</em> with its first overwrite. A cell has two <em>banks</em>, and each bank points to a
 * <em>node</em> that holds a whole value ({@link CellPages}). The head and the banks are words of this layout:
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
 * <p>An overwrite takes the lock when the table needs a successor. That happens when more than 16 threads are in mid-write,
 * and that number then doubles, up to 4,096. It also happens when the table is used up. With 1,000 keys that takes more than
 * 10<sup>14</sup> writes, or first overwrites that race with the deletion of their keys. In a record with more keys than the
 * {@link CellBudget} allows, it happens each time that the number of overwritten keys has grown by half, unless they were
 * created with values of up to 8 bytes.
 *
 * <p><b>Invariants.</b> The argument uses only the Java memory model, so it holds on weakly ordered processors.
 *
 * <ol>
 *   <li>A node is either in a bank, or in the head on its way to one, or owned by one spare. Only the thread that has taken
 *       that spare writes to it. No value is changed in place, so a stalled writer leaves nothing half written that another
 *       thread needs.
 *   <li>A node is filled before the compare-and-set that puts it into the head. A thread that reads that word, from the head
 *       or from a bank, therefore sees the node's contents or later ones.
 *   <li>The head advances only after its write is installed. A thread that has called {@link #head} therefore sees every
 *       write up to that version in the banks, and its dirty bit, which is set first.
 *   <li>A node is refilled only after it has left the head and its bank, by release stores. Readers copy it by acquire loads
 *       and then read the bank again. If any word was of a later value, they see that the bank has changed, discard the copy
 *       and retry, so a retry means that another write has completed. A frozen bank does not change, so a fold never retries.
 *   <li>The sequence in a bank only rises, so a late attempt to install fails. It may leave a dirty bit, which is harmless.
 *   <li>A bank goes from no node to narrow nodes to wide nodes, and never back. The writer that takes such a step cannot
 *       reuse the displaced node, and gets the unused one of that width that the bank's position contributes.
 *   <li>A bank that has a node and is not closed belongs to a key that may be overwritten. For any other bank the writer asks
 *       the {@link Admission}. It does either after it has read the head. A key's admission changes only while the head is
 *       closed, and the head then reopens with a higher sequence, so the compare-and-set fails if the answer was stale.
 *   <li>A writer adds its cell to the index before it reads the head, and {@link #disable} searches the index after closing
 *       the head. So either the cell is found and its banks are closed, or its writer asks the admission after the change.
 *   <li>The folded version is raised after the log has the writes, and before their dirty bits are cleared. A reader that
 *       missed a bit therefore sees the new folded version, and starts again.
 * </ol>
 */
final class OverwriteTable {
    static final int MAX_VALUE_LENGTH = CellPages.MAX_WIDE_LENGTH;

    /** Decides which keys may be overwritten. */
    interface Admission {
        /** Returns whether a key has a value that fits a cell, and no time to live. Lock-free. */
        boolean admits(StoreKey<?> key);
    }

    /** The result of {@link #tryWrite}. */
    enum Outcome {
        WRITTEN,
        /** The table is closed. The same write may succeed once the lock is free. */
        CLOSED,
        /** The write has to go to the log. */
        REFUSED
    }

    private static final VarHandle WORDS = MethodHandles.arrayElementVarHandle(long[].class);

    private static final int MIN_FREE_CELLS = 32;
    /** Smaller tables are not worth shrinking. */
    private static final int MIN_SHRUNK_CELLS = 1 << 12;

    // One spare is needed for each thread in mid-write.
    private static final int MIN_SPARES = 16;
    private static final int MAX_SPARES = 1 << 12;

    /** Words between the head and the spares, so that each has its own cache line. */
    private static final int STRIDE = 8;

    private static final int FOLDED_VERSION = 0;
    private static final int HEAD = FOLDED_VERSION + 2 * STRIDE;
    /** A head whose write is known to be installed. It spares most threads the look at the bank. */
    private static final int INSTALLED = HEAD + 1;

    private static final int FIRST_SPARE = HEAD + 2 * STRIDE;

    // A spare is a word that is 1 while a thread has taken it, followed by what that thread then owns.
    private static final int SPARE_NARROW_NODE = 1;
    private static final int SPARE_WIDE_NODE = 2;
    private static final int SPARE_CELL = 3;

    private static final long BANK = 1;
    private static final long CLOSED = 2;
    private static final int NODE_SHIFT = 2;
    private static final int NO_NODE = 0;

    private final Admission admission;
    private final long baseVersion;
    private final int sequenceShift;
    private final long nodeMask;
    private final int spareCount;
    private final int capacity;
    private final int maxWideCells;
    private final SharedPageBudget sharedBudget;
    private final CellIndex index;
    private final CellPages pages;
    private final long[] words;
    private final DirtyCells evenDirty;
    private final DirtyCells oddDirty;
    private final AtomicInteger nextCell;

    private volatile boolean lacksSpares;
    private volatile boolean lacksCells;

    // Guarded by the writers' lock.
    private final BitSet disabledCells;
    private int disabledCount;
    private long frozenHead;

    /** Creates a closed table for a log at that version and with that many values, all of which may be wide. */
    OverwriteTable(final Admission admission, final long version, final int keyCount) {
        this(admission, version, keyCount, Integer.MAX_VALUE / 2, SharedPageBudget.unlimited());
    }

    /** Creates a closed table in which about {@code maxWideCells} keys may have values of more than 8 bytes. */
    OverwriteTable(
            final Admission admission,
            final long version,
            final int keyCount,
            final int maxWideCells,
            final SharedPageBudget sharedBudget) {
        this(admission, version, keyCount, maxWideCells, sharedBudget, MIN_SPARES);
    }

    private OverwriteTable(
            final Admission admission,
            final long version,
            final int keyCount,
            final int maxWideCells,
            final SharedPageBudget sharedBudget,
            final int spareCount) {
        this.admission = admission;
        this.baseVersion = version;
        this.spareCount = spareCount;
        this.maxWideCells = maxWideCells;
        this.sharedBudget = sharedBudget;
        this.capacity = reservedCells() + MIN_FREE_CELLS + keyCount + keyCount / 2;
        this.sequenceShift = NODE_SHIFT + Integer.SIZE - Integer.numberOfLeadingZeros(4 * capacity);
        this.nodeMask = (1L << sequenceShift) - (1L << NODE_SHIFT);
        this.index = new CellIndex(capacity);
        this.pages = new CellPages(capacity, maxWideCells, sharedBudget);
        this.words = new long[FIRST_SPARE + spareCount * STRIDE];
        this.evenDirty = new DirtyCells(capacity);
        this.oddDirty = new DirtyCells(capacity);
        this.nextCell = new AtomicInteger(firstCell());
        this.disabledCells = new BitSet(capacity);
        words[FOLDED_VERSION] = version;
        words[HEAD] = CLOSED;
        for (int i = 0; i < spareCount; i++) {
            words[FIRST_SPARE + i * STRIDE + SPARE_NARROW_NODE] = CellPages.nodeOf(1 + i, false);
            words[FIRST_SPARE + i * STRIDE + SPARE_WIDE_NODE] = CellPages.nodeOf(1 + i, true);
        }
    }

    /** The cells below this one have no key. Their positions contribute the first nodes of the spares. */
    private int firstCell() {
        return spareCount / 2 + 1;
    }

    private int endCell() {
        return Math.min(nextCell.get(), capacity);
    }

    /** Returns the number of cells that were given out, including those of keys that are gone. */
    int usedCells() {
        return endCell() - firstCell();
    }

    /** Returns the most cells that are not available to keys. Each spare may hold one that lost a race for the index. */
    private int reservedCells() {
        return firstCell() + spareCount;
    }

    /**
     * Overwrites the value of a key.
     *
     * @param firstWord the first 8 bytes of the value, little endian
     * @param bytes holds a longer value at {@code offset}
     */
    Outcome tryWrite(
            final StoreKey<?> key, final int length, final long firstWord, final byte[] bytes, final int offset) {
        final int found = index.find(key);
        if (found == CellIndex.ABSENT) {
            if (isClosed()) {
                return Outcome.CLOSED;
            }
            final boolean lacksHeap = length > CellPages.MAX_NARROW_LENGTH && !pages.mayWiden(endCell());
            if (lacksHeap || !admission.admits(key)) {
                return Outcome.REFUSED;
            }
        }
        for (int spare = FIRST_SPARE; spare < words.length; spare += STRIDE) {
            if (word(spare) == 0 && (long) WORDS.getAndSet(words, spare, 1L) == 0) {
                final int cell = found == CellIndex.ABSENT ? addCell(spare, key) : found;
                final Outcome outcome = cell == CellIndex.ABSENT
                        ? Outcome.REFUSED
                        : write(spare, cell, length, firstWord, bytes, offset);
                WORDS.setRelease(
                        words, spare, 0L); // after an error the spare stays taken, because its nodes may be in use
                return outcome;
            }
        }
        lacksSpares = true;
        return Outcome.REFUSED;
    }

    /** Returns the cell of a key after adding it to the index, or {@link CellIndex#ABSENT} if there is no room. */
    private int addCell(final int spare, final StoreKey<?> key) {
        int unused = (int) words[spare + SPARE_CELL];
        if (unused == CellIndex.ABSENT) {
            unused = nextCell.get() < capacity ? nextCell.getAndIncrement() : capacity;
        }
        if (unused >= capacity) {
            lacksCells = true;
            return CellIndex.ABSENT;
        }
        int cell = CellIndex.ABSENT;
        try {
            if (pages.allocate(CellPages.nodeOf(2 * unused, false)) != null) {
                cell = index.add(key, unused);
            }
        } catch (final OutOfMemoryError e) {
            unused = CellIndex.ABSENT; // the index may have taken it
        }
        words[spare + SPARE_CELL] = cell == unused ? CellIndex.ABSENT : unused;
        return cell;
    }

    private Outcome write(
            final int spare,
            final int cell,
            final int length,
            final long firstWord,
            final byte[] bytes,
            final int offset) {
        final long[] words = this.words;
        final long[] banks = pages.banksOf(cell);
        boolean isWide = length > CellPages.MAX_NARROW_LENGTH;
        while (true) {
            final int owned = spare + (isWide ? SPARE_WIDE_NODE : SPARE_NARROW_NODE);
            final int node = (int) words[owned];
            final long[] page = pages.allocate(node);
            final long head = head();
            if ((head & CLOSED) != 0) {
                return Outcome.CLOSED;
            }
            final int position = 2 * cell + bank(head);
            final long displaced = CellPages.bank(banks, position);
            int nextSpare = node(displaced);
            if (!isAdmitted(displaced) || CellPages.isWide(nextSpare) != isWide) {
                if (!isWide && CellPages.isWide(nextSpare)) {
                    isWide = true;
                    continue;
                }
                nextSpare = prepare(position, displaced, isWide);
            }
            final long next = ((head & ~nodeMask) + (1L << sequenceShift)) | (long) node << NODE_SHIFT;
            if (nextSpare == NO_NODE || page == null || next < 0) {
                return Outcome.REFUSED;
            }
            CellPages.fill(page, node, position, length, firstWord);
            if (length > Long.BYTES) {
                CellPages.fillRest(page, node, bytes, offset, length);
            }
            if (WORDS.compareAndSet(words, HEAD, head, next)) {
                install(banks, position, displaced, next);
                WORDS.setRelease(words, INSTALLED, next);
                words[owned] = nextSpare;
                return Outcome.WRITTEN;
            }
            Backoff.spin(Backoff.MIN_SPINS);
        }
    }

    /**
     * Prepares a write to a bank that is not admitted or too narrow. Returns the node that the writer gets in exchange for its
     * own, which has the same width, or {@link #NO_NODE} if the write is refused.
     */
    private int prepare(final int position, final long displaced, final boolean isWide) {
        if (!isAdmitted(displaced) && !admission.admits(index.key(position >>> 1))) {
            return NO_NODE;
        }
        if (node(displaced) != NO_NODE && CellPages.isWide(node(displaced)) == isWide) {
            return node(displaced);
        }
        final int unused = CellPages.nodeOf(position, isWide);
        return pages.allocate(unused) == null ? NO_NODE : unused;
    }

    private boolean isAdmitted(final long bankWord) {
        return node(bankWord) != NO_NODE && (bankWord & CLOSED) == 0;
    }

    /** Returns the head, after installing its write if the writer has not done so yet. */
    private long head() {
        final long head = word(HEAD);
        if (head != word(INSTALLED) && node(head) != NO_NODE) {
            help(head);
        }
        return head;
    }

    private void help(final long head) {
        final int position = pages.target(node(head));
        final long[] banks = pages.banksOf(position >>> 1);
        final long displaced = CellPages.bank(banks, position);
        if (displaced < head && word(HEAD) == head) {
            install(banks, position, displaced, head);
        }
    }

    private void install(final long[] banks, final int position, final long displaced, final long word) {
        if (versionOf(displaced) <= foldedVersion()) { // a write that awaits its fold has set the bit already
            dirty(bank(word)).add(position >>> 1);
        }
        CellPages.compareAndSetBank(banks, position, displaced, word);
    }

    private long word(final int at) {
        return (long) WORDS.getVolatile(words, at);
    }

    private long bankWord(final int cell, final int bank) {
        return CellPages.bank(pages.banksOf(cell), 2 * cell + bank);
    }

    private DirtyCells dirty(final int bank) {
        return bank == 0 ? evenDirty : oddDirty;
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
        return word(FOLDED_VERSION);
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
            final long word = latest(cell);
            if (versionOf(word) <= versionExclusive || node(word) == NO_NODE) {
                return false;
            }
            if (tryAdd(cell, word, into)) {
                return true;
            }
        }
    }

    private long latest(final int cell) {
        return Math.max(bankWord(cell, 0), bankWord(cell, 1));
    }

    private boolean tryAdd(final int cell, final long word, final OverwriteList into) {
        final int length = into.copyValue(pages, node(word));
        final boolean isValid = bankWord(cell, bank(word)) == word;
        if (isValid) {
            into.add(index.key(cell), versionOf(word), length);
        }
        return isValid;
    }

    /** Adds the last overwrite of each key between two versions. Returns false if a later write or a fold interfered. */
    boolean tryReadAll(final long versionExclusive, final long toVersion, final OverwriteList into) {
        for (int cell = nextDirty(0); cell != DirtyCells.NONE; cell = nextDirty(cell + 1)) {
            if (read(cell, versionExclusive, into) && into.maxVersion() > toVersion) {
                return false;
            }
        }
        return foldedVersion() <= versionExclusive;
    }

    private int nextDirty(final int from) {
        return Math.min(evenDirty.next(from), oddDirty.next(from));
    }

    SharedPageBudget.Account account() {
        return pages.account();
    }

    boolean isClosed() {
        return (word(HEAD) & CLOSED) != 0;
    }

    // The remaining methods need the writers' lock.

    /** Freezes a bank, unless a failed fold has left one frozen, and adds its writes above the log's version to a list. */
    void beginFold(final long logVersion, final OverwriteList into) {
        if (versionOf(frozenHead) <= foldedVersion()) {
            frozenHead = toggle(BANK);
        }
        final int bank = bank(frozenHead);
        final DirtyCells dirty = dirty(bank);
        for (int cell = dirty.next(0); cell != DirtyCells.NONE; cell = dirty.next(cell + 1)) {
            final long written = bankWord(cell, bank);
            if (versionOf(written) > logVersion) {
                tryAdd(cell, written, into); // succeeds, because the bank is frozen
            }
        }
    }

    /** Records that the log has the writes of the frozen bank. */
    void endFold() {
        WORDS.setRelease(words, FOLDED_VERSION, versionOf(frozenHead));
        dirty(bank(frozenHead)).clear();
    }

    private long toggle(final long flag) {
        while (true) {
            final long head = head();
            if ((head & CLOSED) != 0) {
                WORDS.setRelease(words, HEAD, head ^ flag); // no other thread changes a closed head
                return head;
            }
            if (WORDS.compareAndSet(words, HEAD, head, (head & ~nodeMask) ^ flag)) {
                return head;
            }
        }
    }

    /** Closes the head, and returns whether there are writes to fold. */
    boolean close() {
        final long head = word(HEAD);
        return versionOf((head & CLOSED) != 0 ? head : toggle(CLOSED)) > foldedVersion();
    }

    /** Opens the head, which must be closed. */
    void open() {
        WORDS.setRelease(words, HEAD, words[HEAD] & ~CLOSED);
    }

    /** Returns the number of writes that are not folded. */
    long backlog() {
        return versionOf(word(HEAD)) - foldedVersion();
    }

    /** Continues after a version that was written directly to the log. The table must be closed and folded. */
    void advanceTo(final long version) {
        WORDS.setRelease(words, FOLDED_VERSION, version);
        WORDS.setRelease(words, HEAD, (version - baseVersion) << sequenceShift | CLOSED);
    }

    /** Notes that a key may be overwritten again, so that its cell no longer counts as wasted. */
    void enable(final StoreKey<?> key) {
        if (disabledCount > 0) {
            final int cell = index.find(key);
            if (disabledCells.get(cell)) {
                disabledCells.clear(cell);
                disabledCount--;
            }
        }
    }

    /** Makes the next overwrite of a key ask the admission. Returns whether the key has a cell. The table must be closed. */
    boolean disable(final StoreKey<?> key) {
        final int cell = nextCell.get() == firstCell() ? CellIndex.ABSENT : index.find(key); // saves a cache miss
        if (cell == CellIndex.ABSENT) {
            return false;
        }
        for (int bank = 0; bank < 2; bank++) {
            final long word = bankWord(cell, bank);
            if (isAdmitted(word)) {
                CellPages.compareAndSetBank(pages.banksOf(cell), 2 * cell + bank, word, word | CLOSED);
            }
        }
        if (!disabledCells.get(cell)) {
            disabledCells.set(cell);
            disabledCount++;
        }
        return true;
    }

    /** Returns the highest version that fits into the head. */
    long maxVersion() {
        return versionOf(Long.MAX_VALUE);
    }

    /**
     * Returns whether the table is out of sequence numbers or spares, has no cell for each value, has spent its wide pages
     * mostly on keys that are gone, or is far too large.
     */
    boolean needsSuccessor(final long version, final int keyCount) {
        return version >= maxVersion()
                || needsMoreSpares()
                || lacksCells
                || (2 * disabledCount > usedCells() && !pages.hasWidePagesLeft())
                || reservedCells() + disabledCount + keyCount > capacity
                || (capacity - reservedCells() > MIN_SHRUNK_CELLS && keyCount < (capacity - reservedCells()) / 8);
    }

    private boolean needsMoreSpares() {
        return lacksSpares && spareCount < MAX_SPARES;
    }

    /**
     * Returns a closed table for a log at that version, with room for that many values and half as many more. The keys that
     * were overwritten in this table get their cells at once, so that their next overwrite does not allocate.
     */
    OverwriteTable successor(final long version, final int keyCount) {
        final OverwriteTable next = new OverwriteTable(
                admission,
                version,
                keyCount,
                maxWideCells,
                sharedBudget,
                needsMoreSpares() ? 2 * spareCount : spareCount);
        account().refund();
        for (int cell = firstCell(); cell < endCell(); cell++) {
            if (pages.banksOf(cell) != null && isAdmitted(latest(cell))) {
                final int carried = next.addCell(FIRST_SPARE, index.key(cell));
                if (CellPages.isWide(node(latest(cell)))) {
                    next.pages.allocate(CellPages.nodeOf(2 * carried, true));
                }
            }
        }
        return next;
    }
}

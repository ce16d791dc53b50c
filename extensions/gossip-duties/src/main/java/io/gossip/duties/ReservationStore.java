package io.gossip.duties;

import io.gossip.GossipException;
import io.gossip.GossipStore;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.duties.vote.ReservationTable;
import io.gossip.spi.ModuleNode;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a voter's {@link ReservationTable} in its own keys of the store. From there the pages reach its durable directory, if it has one, and
 * the other voters. A header holds readings of the table's clock and the wall clock, the number of pages, and whether the deadlines are
 * independent of wall clocks. Not thread-safe.
 */
final class ReservationStore {
    private static final StoreKey<String> HEADER = StoreKey.utf8("gossip.duties.reservations");
    private static final long HEADER_INTERVAL_MS = 900;
    /** A voter whose header has not changed for this long has no active reservation, or no longer maintains its pages. */
    private static final long STALE_HEADER_NS = TimeUnit.SECONDS.toNanos(2);
    /** Two of the intervals at which a starting voter reads the other voters' records. */
    private static final long LAST_READS_NS = TimeUnit.MILLISECONDS.toNanos(400);

    private final ModuleNode node;
    private final GossipStore store;
    private final ReservationTable table;
    private final Map<NodeId, Peer> peers = new HashMap<>();

    private long savedClockMs;
    /**
     * Whether no deadline in the table has been derived from a wall clock, here or at a voter from which this one has copied. Such deadlines
     * cannot be too early, so extending them would only add the age of a peer's clock reading at each restart.
     */
    private boolean isMonotonic;

    /** The state that this voter has read from another voter. */
    private static final class Peer {
        /** The pages as they were last copied. */
        private final String[] pages = new String[ReservationTable.MAX_PAGES];

        private final long firstReadNs;
        private long clockMs;
        private boolean hasGivenCurrentReading;
        private boolean wasUp;

        Peer(final long clockMs, final long nowNs) {
            this.clockMs = clockMs;
            this.firstReadNs = nowNs;
        }

        /**
         * Returns whether to extend this voter's deadlines to the peer's now. That happens once, when the peer's clock is first seen to advance:
         * each comparison can add the age of the reading, and voters that kept comparing would extend each other's deadlines forever. A voter
         * that is about to vote cannot wait for that, and trusts a reading that it does not know to be old.
         */
        boolean tryUseReading(
                final long readingMs, final boolean mayExtend, final long startupWaitNs, final long nowNs) {
            final boolean hasAdvanced = readingMs != clockMs;
            clockMs = readingMs;
            if (!mayExtend || hasGivenCurrentReading) {
                return false;
            }
            hasGivenCurrentReading = hasAdvanced;
            return hasAdvanced
                    || (startupWaitNs > 0 && startupWaitNs <= LAST_READS_NS && nowNs - firstReadNs < STALE_HEADER_NS);
        }
    }

    private enum WriteResult {
        WRITTEN,
        TOO_LONG,
        REFUSED
    }

    private record Header(long clockMs, long epochMs, int pages, boolean isMonotonic) {
        private static final int FIELDS = 3;
        /** An optional fourth field, which earlier releases neither write nor read. */
        private static final String MONOTONIC = "m";

        private static final long MAX_TIME_MS = Long.MAX_VALUE / 4;

        static Optional<Header> parse(final String text) {
            final String[] words = text.split(" ", FIELDS + 2);
            try {
                return words.length < FIELDS
                        ? Optional.empty()
                        : Optional.of(new Header(
                                        Long.parseLong(words[0]),
                                        Long.parseLong(words[1]),
                                        Integer.parseInt(words[2]),
                                        words.length > FIELDS && words[FIELDS].equals(MONOTONIC)))
                                .filter(Header::isPlausible);
            } catch (final NumberFormatException e) {
                return Optional.empty();
            }
        }

        String toText() {
            return clockMs + " " + epochMs + ' ' + pages + (isMonotonic ? ' ' + MONOTONIC : "");
        }

        private boolean isPlausible() {
            return clockMs >= 0 && clockMs < MAX_TIME_MS && epochMs >= 0 && pages <= ReservationTable.MAX_PAGES;
        }

        /** Returns the table's clock advanced by the wall-clock time since this header was written. */
        long clockAt(final long nowEpochMs) {
            return clockMs + Math.max(0, nowEpochMs - epochMs);
        }
    }

    /** Loads what the previous process has saved. The time for which the voter was down counts, as measured by its wall clock. */
    ReservationStore(final ModuleNode node) {
        this.node = node;
        this.store = node.store();
        final Optional<Header> header = read(store.nodeId(), HEADER).flatMap(Header::parse);
        this.table = new ReservationTable(
                header.map(one -> one.clockAt(node.epochMs())).orElse(0L));
        this.savedClockMs = header.map(Header::clockMs).orElse(0L);
        this.isMonotonic = header.isEmpty();
        for (int page = 0; page < header.map(Header::pages).orElse(0); page++) {
            table.restore(page, read(store.nodeId(), pageKey(page)).orElse(""));
        }
    }

    private static StoreKey<String> pageKey(final int page) {
        return StoreKey.utf8("gossip.duties.reservations:" + page);
    }

    private Optional<String> read(final NodeId voter, final StoreKey<String> key) {
        try {
            return store.value(voter, key);
        } catch (final GossipException e) {
            // The voter has been removed meanwhile, or the value is not text.
            return Optional.empty();
        }
    }

    ReservationTable table() {
        return table;
    }

    /** Writes the pages that have changed, and keeps the header current while a reservation runs. A page that is refused stays unsaved. */
    void save(final long nowNs) {
        final Deque<Integer> pages = new ArrayDeque<>();
        Arrays.stream(table.unsavedPages()).forEach(pages::add);
        final boolean isHeaderDue =
                table.hasActive(savedClockMs) && table.clockMs(nowNs) - savedClockMs >= HEADER_INTERVAL_MS;
        boolean isHeaderSaved = (isHeaderDue || !pages.isEmpty()) && trySaveHeader(nowNs);
        while (isHeaderSaved && !pages.isEmpty()) {
            final int page = pages.removeFirst();
            final WriteResult result = write(pageKey(page), table.pageText(page));
            if (result == WriteResult.WRITTEN) {
                table.onSaved(page);
            } else if (result == WriteResult.TOO_LONG ? table.trySplit(page) : table.tryEvacuate(page, nowNs)) {
                // Moved entries are written to their new pages before they disappear from the old one.
                pages.clear();
                Arrays.stream(table.unsavedPages())
                        .filter(other -> other != page)
                        .forEach(pages::add);
                pages.add(page);
                isHeaderSaved = trySaveHeader(nowNs);
            }
        }
    }

    private boolean trySaveHeader(final long nowNs) {
        final long clockMs = table.clockMs(nowNs);
        final boolean isSaved =
                write(HEADER, new Header(clockMs, node.epochMs(), table.pageCount(), isMonotonic).toText())
                        == WriteResult.WRITTEN;
        savedClockMs = isSaved ? clockMs : savedClockMs;
        return isSaved;
    }

    private WriteResult write(final StoreKey<String> key, final String text) {
        try {
            if (text.isEmpty()) {
                store.removeSelf(key);
            } else {
                store.updateSelf(key, text);
            }
            return WriteResult.WRITTEN;
        } catch (final GossipException e) {
            // A store does not expose its limits, but its errors name the one that was exceeded.
            return String.valueOf(e.getMessage()).contains("maxValueLength")
                    ? WriteResult.TOO_LONG
                    : WriteResult.REFUSED;
        }
    }

    /** Copies the reservations of another voter, see {@link ReservationTable#copyFrom} and {@link ReservationTable#extendFrom}. */
    void copyFrom(final NodeId peer, final boolean isUp, final long startupWaitNs, final long nowNs) {
        // The header is read first: an older reading of the clock only makes reservations last longer.
        final Optional<Header> header = read(peer, HEADER).flatMap(Header::parse);
        if (header.isEmpty()) {
            return;
        }
        // The header of a voter that is down does not advance. Its age counts as far as it exceeds any plausible clock
        // skew.
        final long clockMs =
                isUp ? header.get().clockMs() : header.get().clockAt(node.epochMs() - ReservationTable.RETENTION_MS);
        final Peer known =
                peers.computeIfAbsent(peer, any -> new Peer(header.get().clockMs(), nowNs));
        final boolean usesWallClock = clockMs != header.get().clockMs();
        isMonotonic &= header.get().isMonotonic() && !usesWallClock;
        final boolean shouldExtend =
                known.tryUseReading(header.get().clockMs(), isUp && !isMonotonic, startupWaitNs, nowNs);
        final boolean isRecovering = startupWaitNs > 0;
        known.wasUp |= isUp;
        // If the peer has been up since this voter's start, its header only seems old, because the wall clocks differ.
        final boolean mayShorten = isRecovering && !(usesWallClock && known.wasUp);
        for (int page = 0; page < header.get().pages(); page++) {
            final String text = read(peer, pageKey(page)).orElse("");
            if (isRecovering || !text.equals(known.pages[page])) {
                known.pages[page] = text;
                table.copyFrom(text, clockMs, mayShorten, nowNs);
            }
            if (shouldExtend) {
                table.extendFrom(text, clockMs, nowNs);
            }
        }
    }
}

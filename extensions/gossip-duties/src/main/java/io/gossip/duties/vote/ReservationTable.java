package io.gossip.duties.vote;

import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyRecord;
import io.gossip.spi.duty.ReservationStatus;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The {@linkplain Reservation reservations} of one voter. They are divided into small pages, so that saving a change costs the same however
 * many there are. An active reservation is never evicted: a full table refuses new ones. Not thread-safe.
 *
 * <p>Deadlines refer to the table's own clock, which advances with the voter's monotonic clock and continues across restarts. A saved page
 * thus stays valid while time passes.
 *
 * <p>Voters can disagree about the deadline of one version. A copy ends too late if the peer's clock reading is old. A deadline ends too early if
 * the wall clock of a voter that was down has jumped ahead. Ending early is unsafe, so a copy never shortens a deadline from a {@link Source}
 * that is not affected by old readings.
 */
public final class ReservationTable {
    /** A voter that has this many active reservations refuses new names. The limit is lower if the store's values cannot hold a full page. */
    public static final int LIMIT = 10_000;

    /**
     * Leaves room for copies from other voters. Each name was admitted by a majority, each voter of which admits at most the limit, so all
     * tables together have fewer than twice as many names.
     */
    private static final int CAPACITY = 2 * LIMIT;

    /** How long an expired entry is kept, and how far the wall clocks of two voters may differ. */
    public static final long RETENTION_MS = TimeUnit.MINUTES.toMillis(15);

    private static final int PAGE_SIZE = 80;

    /** Maximum number of pages. */
    public static final int MAX_PAGES = CAPACITY / PAGE_SIZE;

    private static final long LONGEST_MS = TimeUnit.DAYS.toMillis(366);
    /** Expired entries this close to their removal are not copied, or voters would hand them back and forth. */
    private static final long MIN_COPIED_RETENTION_MS = TimeUnit.MINUTES.toMillis(1);
    /** More than fit the record that voters of revision 0 read. */
    private static final int MAX_NAMED_HOLDS = 2_000;

    private static final long NS_PER_MS = 1_000_000;

    private final long originMs;
    private final Map<Long, Slot> slots = new HashMap<>();
    private final NavigableSet<Reservation> byDeadline = new TreeSet<>(
            Comparator.comparingLong(Reservation::blockedUntilMs).thenComparingLong(Reservation::nameHash));
    private final List<Set<Slot>> pages = new ArrayList<>();
    private final BitSet fullPages = new BitSet();
    private final BitSet unsavedPages = new BitSet();
    private int pageSize = PAGE_SIZE;

    /** Where a deadline comes from, which decides whether it replaces another of the same version. */
    private enum Source {
        /** A request of the lock's owner, which involves no wall clock. Only the owner changes such a deadline. */
        OWNER,
        /** This voter's disk, or a peer whose clock reading is current. The latest of these deadlines is a lower bound. */
        CURRENT,
        /** A peer whose clock reading may be old, during this voter's start. The earliest of these deadlines is the best estimate. */
        RECOVERY,
        /** Such a peer after the start, or one whose reading may be too late. It only adds versions. */
        PEER
    }

    private static final class Slot {
        private final int page;
        private Reservation reservation;
        private boolean isFromOwner;
        /** This version with the latest deadline from a {@link Source#CURRENT} source, or null. */
        private @Nullable Reservation lowerBound;
        /** Null if the entry was read from a page, which has only the hash. */
        private @Nullable DutyPart name;

        Slot(final int page, final Reservation reservation) {
            this.page = page;
            this.reservation = reservation;
        }
    }

    /**
     * Creates an empty table.
     *
     * @param originMs the reading of the table's clock when the voter's clock is 0
     */
    public ReservationTable(final long originMs) {
        this.originMs = originMs;
    }

    /** Returns the reading of the table's clock at the given time of the voter. */
    public long clockMs(final long nowNs) {
        return originMs + nowNs / NS_PER_MS;
    }

    /** Returns the latest reservation of a name, active or not, or null if there is none. */
    @Nullable
    Reservation get(final DutyPart name) {
        final Slot slot = slots.get(hash(name));
        return slot == null ? null : slot.reservation;
    }

    /** Returns the latest version of a name's reservation, for an operator. */
    public ReservationStatus status(final DutyPart name, final long nowNs) {
        final Reservation known = get(name);
        return known == null
                ? ReservationStatus.NONE
                : new ReservationStatus(
                        known.token(), known.serial(), Math.max(0, known.blockedUntilMs() - clockMs(nowNs)));
    }

    private int limit() {
        return LIMIT * pageSize / PAGE_SIZE;
    }

    private static long hash(final DutyPart name) {
        return Ballot.digest(name, 0);
    }

    /** Returns whether a holder may reserve the name, after evicting expired entries if necessary. */
    boolean tryMakeRoomFor(final DutyPart name, final long nowNs) {
        evictExpired(clockMs(nowNs));
        return slots.size() < limit() || slots.containsKey(hash(name));
    }

    private void evictExpired(final long nowMs) {
        while (slots.size() >= limit() && !byDeadline.first().isActive(nowMs)) {
            remove(byDeadline.first());
        }
    }

    /**
     * Applies a request of a lock's owner, unless a later version is known or there is no room.
     *
     * @param isRelease whether only the minimum hold time remains
     */
    void update(
            final DutyPart name,
            final long token,
            final long owner,
            final LockFields request,
            final boolean isRelease,
            final long nowNs) {
        update(name, token, owner, request, isRelease, Source.OWNER, nowNs);
    }

    /** Copies a minimum hold time from the record of a voter, during this voter's start. */
    void copyHold(final DutyPart name, final DutyRecord.Rest hold, final long nowNs) {
        update(name, hold.term(), hold.asker(), new LockFields(hold.leftMs(), 0, 0, 0), false, Source.RECOVERY, nowNs);
    }

    private void update(
            final DutyPart name,
            final long token,
            final long owner,
            final LockFields request,
            final boolean isRelease,
            final Source source,
            final long nowNs) {
        final long nowMs = clockMs(nowNs);
        final long holdUntilMs = deadlineMs(request.holdMs(), nowMs);
        final long endMs = Math.max(holdUntilMs, deadlineMs(request.reserveMs(), nowMs));
        merge(
                new Reservation(
                        hash(name),
                        token,
                        owner,
                        request.serial(),
                        holdUntilMs,
                        isRelease ? holdUntilMs : endMs,
                        endMs + RETENTION_MS),
                source,
                nowMs);
        final Slot slot = slots.get(hash(name));
        if (slot != null) {
            slot.name = name;
        }
    }

    /** Adds a millisecond because the clock is rounded down. */
    private static long deadlineMs(final long durationMs, final long nowMs) {
        return durationMs <= 0 ? nowMs : nowMs + Math.min(durationMs, LONGEST_MS) + 1;
    }

    /** Loads a page that this voter saved before its restart. */
    public void restore(final int page, final String text) {
        boolean hasDuplicate = false;
        for (final Reservation saved : parse(text)) {
            if (slots.containsKey(saved.nameHash())) {
                // The process ended while the entry was being moved between pages.
                hasDuplicate = true;
                merge(saved, Source.CURRENT, originMs);
            } else if (!fullPages.get(page)) {
                adopt(insert(page, saved), saved, Source.CURRENT);
            }
        }
        unsavedPages.set(page, hasDuplicate && page < pages.size());
    }

    /**
     * Copies what is new in a page of another voter.
     *
     * @param peerClockMs a reading of that voter's table clock, which may be old but is not in the future
     * @param mayShorten whether to prefer the earlier of two copied deadlines for the same version. A voter that has just started does, because
     *     the readings that it has seen so far may have been old
     */
    public void copyFrom(final String text, final long peerClockMs, final boolean mayShorten, final long nowNs) {
        final long nowMs = clockMs(nowNs);
        for (final Reservation theirs : parse(text)) {
            final Reservation copy = theirs.onClock(peerClockMs, nowMs, LONGEST_MS + RETENTION_MS);
            if (copy.isActive(nowMs)
                    || slots.containsKey(copy.nameHash())
                    || (slots.size() < limit() && copy.retainUntilMs() - nowMs > MIN_COPIED_RETENTION_MS)) {
                merge(copy, mayShorten ? Source.RECOVERY : Source.PEER, nowMs);
            }
        }
    }

    /**
     * Extends the reservations that last longer in a page of another voter. This corrects a wall clock that has jumped ahead, here or at a voter
     * from which this one has copied.
     *
     * @param peerClockMs a current reading of that voter's table clock
     */
    public void extendFrom(final String text, final long peerClockMs, final long nowNs) {
        final long nowMs = clockMs(nowNs);
        for (final Reservation theirs : parse(text)) {
            if (theirs.isActive(peerClockMs)) {
                merge(theirs.onClock(peerClockMs, nowMs, LONGEST_MS + RETENTION_MS), Source.CURRENT, nowMs);
            }
        }
    }

    private static List<Reservation> parse(final String page) {
        return page.lines()
                .limit(PAGE_SIZE)
                .map(Reservation::parse)
                .filter(Objects::nonNull)
                .filter(entry -> entry.token() < Voter.MAX_TOKEN)
                .toList();
    }

    private void merge(final Reservation next, final Source source, final long nowMs) {
        final Slot slot = slots.get(next.nameHash());
        if (slot == null) {
            evictExpired(nowMs);
            if (fullPages.nextClearBit(0) < MAX_PAGES) {
                adopt(insert(fullPages.nextClearBit(0), next), next, source);
            }
            return;
        }
        final Reservation known = slot.reservation;
        final int order = next.compareVersion(known);
        if (order > 0 || (order == 0 && source == Source.OWNER && !slot.isFromOwner)) {
            adopt(slot, next, source);
        } else if (order == 0 && source == Source.OWNER) {
            replace(slot, known.orEarlier(next));
        } else if (order == 0 && source == Source.CURRENT && !slot.isFromOwner) {
            slot.lowerBound = next.orLater(slot.lowerBound);
            replace(slot, known.orLater(next));
        } else if (order == 0 && source == Source.RECOVERY && !slot.isFromOwner) {
            replace(slot, known.orEarlier(next).orLater(slot.lowerBound));
        }
    }

    private void adopt(final Slot slot, final Reservation next, final Source source) {
        slot.isFromOwner = source == Source.OWNER;
        slot.lowerBound = source == Source.CURRENT ? next : null;
        replace(slot, next);
    }

    private void replace(final Slot slot, final Reservation next) {
        final Reservation known = slot.reservation;
        if (next.compareVersion(known) != 0 || next.blockedUntilMs() != known.blockedUntilMs()) {
            byDeadline.remove(known);
            slot.reservation = next.retainedUntil(known.retainUntilMs());
            byDeadline.add(slot.reservation);
            unsavedPages.set(slot.page);
        }
    }

    private Slot insert(final int page, final Reservation reservation) {
        while (pages.size() <= page) {
            pages.add(new LinkedHashSet<>());
        }
        final Slot slot = new Slot(page, reservation);
        slots.put(reservation.nameHash(), slot);
        byDeadline.add(reservation);
        pages.get(page).add(slot);
        fullPages.set(page, pages.get(page).size() >= pageSize);
        unsavedPages.set(page);
        return slot;
    }

    private void remove(final Reservation reservation) {
        final Slot slot = slots.remove(reservation.nameHash());
        byDeadline.remove(reservation);
        pages.get(slot.page).remove(slot);
        fullPages.set(slot.page, pages.get(slot.page).size() >= pageSize);
        unsavedPages.set(slot.page);
    }

    /** Lowers the page size because a page is too long for the store, and returns whether any of its entries could be moved to other pages. */
    public boolean trySplit(final int page) {
        final List<Slot> entries = List.copyOf(pages.get(page));
        // Leaves room for the lines to grow.
        pageSize = Math.max(1, Math.min(pageSize, entries.size() * 3 / 4));
        for (int i = 0; i < pages.size(); i++) {
            fullPages.set(i, pages.get(i).size() >= pageSize);
        }
        for (int i = entries.size() - 1; i >= pageSize && fullPages.nextClearBit(0) < MAX_PAGES; i--) {
            move(entries.get(i), fullPages.nextClearBit(0));
        }
        return pages.get(page).size() < entries.size();
    }

    /** Moves the entries of a page for which the store has no room to saved pages, in place of expired ones. Returns whether any was moved. */
    public boolean tryEvacuate(final int page, final long nowNs) {
        final List<Slot> entries = List.copyOf(pages.get(page));
        final List<Slot> expired = byDeadline.stream()
                .takeWhile(entry -> !entry.isActive(clockMs(nowNs)))
                .map(entry -> slots.get(entry.nameHash()))
                .filter(slot -> !unsavedPages.get(slot.page))
                .limit(entries.size())
                .toList();
        for (int i = 0; i < expired.size(); i++) {
            remove(expired.get(i).reservation);
            move(entries.get(i), expired.get(i).page);
        }
        return !expired.isEmpty();
    }

    private void move(final Slot slot, final int page) {
        remove(slot.reservation);
        final Slot moved = insert(page, slot.reservation);
        moved.name = slot.name;
        moved.isFromOwner = slot.isFromOwner;
        moved.lowerBound = slot.lowerBound;
    }

    /** Removes the entries that need not be retained any longer. */
    void purge(final long nowNs) {
        final long nowMs = clockMs(nowNs);
        byDeadline.stream()
                .takeWhile(entry -> !entry.isActive(nowMs))
                .filter(entry -> entry.retainUntilMs() <= nowMs)
                .toList()
                .forEach(this::remove);
    }

    /** Returns whether any reservation is active at the given reading of the table's clock. */
    public boolean hasActive(final long clockMs) {
        return !byDeadline.isEmpty() && byDeadline.last().isActive(clockMs);
    }

    /** Returns the running minimum hold times in the form that voters of revision 0 read, as far as their names are known. */
    Map<DutyPart, DutyRecord.Rest> namedHolds(final long nowNs) {
        final long nowMs = clockMs(nowNs);
        final Map<DutyPart, DutyRecord.Rest> holds = new TreeMap<>();
        for (final Reservation entry : byDeadline.descendingSet()) {
            if (!entry.isActive(nowMs) || holds.size() == MAX_NAMED_HOLDS) {
                break;
            }
            final DutyPart name = slots.get(entry.nameHash()).name;
            if (name != null && entry.holdUntilMs() > nowMs) {
                holds.put(name, new DutyRecord.Rest(entry.token(), entry.owner(), entry.holdUntilMs() - nowMs));
            }
        }
        return holds;
    }

    /** Returns the number of pages, including empty ones. */
    public int pageCount() {
        return pages.size();
    }

    /** Returns the numbers of the pages that have changed since they were saved. */
    public int[] unsavedPages() {
        return unsavedPages.stream().toArray();
    }

    /** Returns whether the page with the reservation of this name, if there is one, has been saved. */
    public boolean isSaved(final DutyPart name) {
        final Slot slot = slots.get(hash(name));
        return slot == null || !unsavedPages.get(slot.page);
    }

    /** Returns a page with one line for each reservation. */
    public String pageText(final int page) {
        final StringBuilder text = new StringBuilder();
        pages.get(page).forEach(slot -> text.append(slot.reservation.toLine()).append('\n'));
        return text.toString();
    }

    /** Records that the current text of a page has been saved. */
    public void onSaved(final int page) {
        unsavedPages.clear(page);
    }
}

package io.gossip.duties.vote;

import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a lock name from being acquired until a deadline, whether or not its owner renews the lease. It implements the minimum hold time and
 * reserved locks. Immutable. Times are milliseconds on the clock of one {@link ReservationTable}.
 *
 * <p>A reservation is made only after a majority has granted its token, and only its owner or a forced release changes it. Versions are therefore totally ordered
 * by token and serial number, and voters can copy them from each other.
 *
 * @param nameHash identifies the lock; two names with one hash would merely exclude each other
 * @param token the fencing token of the lock
 * @param owner the process that acquired it
 * @param serial rises with each extension and with the release
 * @param holdUntilMs end of the minimum hold time
 * @param blockedUntilMs when the name can be acquired again; not before the end of the minimum hold time
 * @param retainUntilMs until when the entry is kept to override earlier versions at other voters
 */
record Reservation(
        long nameHash, long token, long owner, long serial, long holdUntilMs, long blockedUntilMs, long retainUntilMs) {
    /** The serial number of a forced release, which overrides every version of the owner. */
    static final long FORCED_SERIAL = Long.MAX_VALUE;

    private static final int RADIX = 36;
    private static final int FIELDS = 7;

    boolean isActive(final long nowMs) {
        return blockedUntilMs > nowMs;
    }

    /** Returns a positive number if this is a later version than the other, and 0 if it is the same. */
    int compareVersion(final Reservation other) {
        return token == other.token ? Long.compare(serial, other.serial) : Long.compare(token, other.token);
    }

    /** Returns the other reservation if it ends earlier, and otherwise this one. */
    Reservation orEarlier(final Reservation other) {
        return other.blockedUntilMs < blockedUntilMs ? other : this;
    }

    /** Returns the other reservation if there is one and it ends later, and otherwise this one. */
    Reservation orLater(final @Nullable Reservation other) {
        return other != null && other.blockedUntilMs > blockedUntilMs ? other : this;
    }

    /** Converts the deadlines to another clock, given simultaneous readings of both, and caps them. */
    Reservation onClock(final long fromMs, final long toMs, final long longestMs) {
        return new Reservation(
                nameHash,
                token,
                owner,
                serial,
                toMs + remainingMs(holdUntilMs, fromMs, longestMs),
                toMs + remainingMs(blockedUntilMs, fromMs, longestMs),
                toMs + remainingMs(retainUntilMs, fromMs, longestMs));
    }

    private static long remainingMs(final long deadlineMs, final long nowMs, final long longestMs) {
        return deadlineMs <= nowMs ? 0 : Math.max(0, Math.min(longestMs, deadlineMs - nowMs));
    }

    Reservation retainedUntil(final long untilMs) {
        return new Reservation(
                nameHash, token, owner, serial, holdUntilMs, blockedUntilMs, Math.max(retainUntilMs, untilMs));
    }

    String toLine() {
        return LongStream.of(nameHash, token, owner, serial, holdUntilMs, blockedUntilMs, retainUntilMs)
                .mapToObj(field -> Long.toString(field, RADIX))
                .collect(Collectors.joining(" "));
    }

    /** Returns the reservation in a line, or null if the line is malformed. Additional fields are ignored. */
    static @Nullable Reservation parse(final String line) {
        final String[] words = line.split(" ", FIELDS + 1);
        if (words.length < FIELDS) {
            return null;
        }
        final long[] fields = new long[FIELDS];
        try {
            for (int i = 0; i < FIELDS; i++) {
                fields[i] = Long.parseLong(words[i], RADIX);
            }
        } catch (final NumberFormatException e) {
            return null;
        }
        return new Reservation(fields[0], fields[1], fields[2], fields[3], fields[4], fields[5], fields[6]);
    }
}

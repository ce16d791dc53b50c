package io.gossip.spi.duty;

import io.gossip.Question;
import io.gossip.spi.Arguments;
import java.util.Optional;

/**
 * The latest version of a name's reservation, sent as three decimal numbers. The value of each request is the name.
 *
 * @param token the fencing token of the lock; 0 if no reservation is known
 * @param serial orders the versions with the same token
 * @param remainingMs how long the name stays blocked; 0 if it is not blocked
 */
public record ReservationStatus(long token, long serial, long remainingMs) {
    /** The status of a name without a reservation. */
    public static final ReservationStatus NONE = new ReservationStatus(0, 0, 0);

    /** The first protocol revision whose voters answer these requests. */
    public static final int FIRST_REVISION = 2;

    /** Asks a voter for its own copy. */
    public static final Question<String, String> READ = Question.utf8("gossip.duty.reservation.read");

    /** Asks a voter for the latest copy of a majority. */
    public static final Question<String, String> INSPECT = Question.utf8("gossip.duty.reservation.inspect");

    /** Asks a voter to release the reservation by force at a majority. The reply is the status before the release. */
    public static final Question<String, String> RELEASE = Question.utf8("gossip.duty.reservation.release");

    /** Returns whether the name is blocked. */
    public boolean isActive() {
        return remainingMs > 0;
    }

    /** Returns the text that is sent. */
    public String toText() {
        return token + " " + serial + ' ' + remainingMs;
    }

    /** Parses a status, and returns empty if it is malformed. Additional fields are ignored. */
    public static Optional<ReservationStatus> read(final String text) {
        final String[] words = Arguments.notNull(text, "text").split(" ", 4);
        try {
            return words.length < 3
                    ? Optional.empty()
                    : Optional.of(new ReservationStatus(
                            Long.parseLong(words[0]), Long.parseLong(words[1]), Long.parseLong(words[2])));
        } catch (final NumberFormatException e) {
            return Optional.empty();
        }
    }
}

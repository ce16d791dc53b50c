package io.gossip.duties.vote;

import java.util.HashMap;
import java.util.Map;

/**
 * Limits the bytes of lock requests that await a majority's replies. All lease requests share one send rate, so without a limit a burst
 * would delay the renewals until leases expire. Renewals do not pass through the window. Not thread-safe.
 */
final class RequestWindow {
    /** Sending this much to three voters takes a tenth of a second if the application has limited the rate to 512,000 bytes a second. */
    static final int FULL_LENGTH = 16_384;

    /** Admits a few requests, so that a member with little traffic is not delayed by its renewals. */
    static final int REDUCED_LENGTH = 1_024;

    private final Map<Long, Integer> lengths = new HashMap<>();
    private int limit = FULL_LENGTH;
    private int used;

    void limit(final int length) {
        limit = length;
    }

    boolean hasRoom() {
        return used < limit;
    }

    boolean isEmpty() {
        return used == 0;
    }

    void add(final long round, final Ballot ballot) {
        final int length = BallotFactory.HEADER_LENGTH
                + ballot.reservations().size() * BallotFactory.RESERVATION_LENGTH
                + ballot.tokens().keySet().stream()
                        .mapToInt(BallotFactory::length)
                        .sum();
        remove(round);
        lengths.put(round, length);
        used += length;
    }

    /** Does nothing if the round is not in the window. */
    void remove(final long round) {
        final Integer length = lengths.remove(round);
        used -= length == null ? 0 : length;
    }
}

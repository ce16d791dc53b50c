package io.gossip.duties.vote;

import io.gossip.duties.vote.Ballot.Kind;
import io.gossip.spi.duty.DutyPart;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Writes the ballots of one member, of which each fits a message.
 *
 * @param asker a number that no other process has
 * @param times by which it goes
 * @param voters short hashes of their names
 */
record Ballots(long asker, DutyTimes times, List<Integer> voters) {
    /** Parts in one question. */
    private static final int MAX_ASKED = 500;
    /** Bytes of one question, and of its answer, which says something else of each part at worst: so they fit a message. */
    private static final int MAX_ASKED_BYTES = 40_000;
    /** Of a part, beside its name. */
    private static final int BYTES_BESIDE_NAME = 40;
    /** Of a character in UTF-8. */
    private static final int MAX_CHARACTER_BYTES = 3;

    /** @return the same in pieces, each for one question */
    static List<List<Stake>> pieces(final List<Stake> all) {
        final List<List<Stake>> pieces = new ArrayList<>();
        int from = 0;
        int bytes = 0;
        for (int i = 0; i < all.size(); i++) {
            final int next = BYTES_BESIDE_NAME
                    + MAX_CHARACTER_BYTES * all.get(i).part().duty().length();
            if (i - from == MAX_ASKED || bytes + next > MAX_ASKED_BYTES) {
                pieces.add(List.copyOf(all.subList(from, i)));
                from = i;
                bytes = 0;
            }
            bytes += next;
        }
        if (from < all.size()) {
            pieces.add(List.copyOf(all.subList(from, all.size())));
        }
        return pieces;
    }

    /** @return a question for these parts */
    Ballot of(final Kind kind, final Collection<Stake> some, final long restMs) {
        final Map<DutyPart, Long> terms = new TreeMap<>();
        some.forEach(stake -> terms.put(stake.part(), stake.term));
        final boolean isAll = kind == Kind.KEEP_ALL;
        return new Ballot(
                kind,
                asker,
                TimeUnit.NANOSECONDS.toMillis(times.wordNs()),
                voters,
                restMs,
                isAll ? Map.of() : terms,
                isAll ? terms.size() : 0,
                isAll ? Ballot.digest(terms) : 0);
    }
}

package io.gossip.duties.vote;

import io.gossip.InvalidValueException;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.PartLines;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A voter's reply, sent as text. The first line has the verdict, the wait and a token. Further lines name the refused leases as {@code
 * REMAINING:OWNER 0-5,7 NAME}, with {@code :rests} after the owner if a reservation is the reason.
 *
 * @param verdict applies to the whole request
 * @param waitMs how long a voter that is starting will refuse all requests
 * @param highestToken the next request for a refused lease needs a token above this one; 0 if none is refused. After a release it is the highest
 *     ticket in the queues of the names, or 0
 * @param refused the leases that are refused; with {@link Verdict#YES}, all others of the request are granted
 * @param revision the voter's protocol revision, appended to the first line if the request {@linkplain LockFields#needsRevision1 needs it}; else 0
 * @param voters the voter's list, appended after the revision in the reply to a {@link Ballot#settingsCheck}; empty otherwise, and up to release 10
 */
public record Reply(
        Verdict verdict,
        long waitMs,
        long highestToken,
        Map<DutyPart, Refusal> refused,
        int revision,
        List<Integer> voters) {
    /** Stands for an operator or an unidentified successor. No process has this id, so a holder concludes that it has lost the lease. */
    static final long UNKNOWN_OWNER = -1;

    private static final int RADIX = 36;
    private static final int WORDS = 3;
    private static final String RESERVED = ":rests";

    /** A voter's decision on a whole request. */
    public enum Verdict {
        /** All leases are granted except those that are listed as refused. */
        YES("y"),
        /** The digest of a renewal does not match the grants of the voter, so the requester must name its leases. */
        MISMATCH("w"),
        /** The voter has just started, and grants from before its start may still be valid. */
        STARTING("n"),
        /** The voter's list of voters differs by more than one name. */
        OTHER_VOTERS("v"),
        /** The voter's duty time is shorter than the requester's. */
        OTHER_TIME("t"),
        /** It has no room for another grant or reservation. Revision 0 reads this as {@link #LATER}. */
        FULL("f"),
        /** It has yet to store a higher bound. In revision 0 this also stands for {@link #FULL}. */
        LATER("l");

        private final String letter;

        Verdict(final String letter) {
            this.letter = letter;
        }
    }

    /**
     * Why one lease is refused.
     *
     * @param remainingMs how long the refusal lasts unless the lease is released; 0 if the token was too low
     * @param owner the process that holds the lease or is ahead in the queue; 0 for none
     * @param isReserved whether a reservation is the reason
     */
    public record Refusal(long remainingMs, long owner, boolean isReserved) {}

    /** Creates a reply without the list of voters. */
    public Reply(
            final Verdict verdict,
            final long waitMs,
            final long highestToken,
            final Map<DutyPart, Refusal> refused,
            final int revision) {
        this(verdict, waitMs, highestToken, refused, revision, List.of());
    }

    /** Returns why the lease is refused, or null if it is granted. */
    @Nullable
    Refusal refusal(final DutyPart part) {
        return verdict == Verdict.YES ? refused.get(part) : new Refusal(Math.max(1, waitMs), 0, false);
    }

    /** Returns a reply that applies to the whole request. */
    public static Reply of(final Verdict verdict, final long waitMs) {
        return new Reply(verdict, waitMs, 0, Map.of(), 0);
    }

    /** Returns this reply with the voter's protocol revision. */
    public Reply withRevision(final int voterRevision) {
        return new Reply(verdict, waitMs, highestToken, refused, voterRevision);
    }

    /** Returns the text that is sent. */
    public String toText() {
        if (verdict == Verdict.YES && highestToken == 0 && refused.isEmpty() && revision == 0) {
            return verdict.letter;
        }
        final Map<DutyPart, String> reasons = new TreeMap<>();
        refused.forEach((part, refusal) -> reasons.put(
                part,
                refusal.remainingMs() + ":" + Long.toString(refusal.owner(), RADIX)
                        + (refusal.isReserved() ? RESERVED : "")));
        final String appended =
                revision == 0 ? "" : " " + revision + (voters.isEmpty() ? "" : " " + Ballot.votersText(voters));
        return verdict.letter
                + ' '
                + waitMs
                + ' '
                + Long.toString(highestToken, RADIX)
                + appended
                + '\n'
                + PartLines.write(reasons);
    }

    /** Parses a reply, and returns empty if it is malformed. */
    public static Optional<Reply> read(final String text) {
        try {
            return Optional.of(parse(text));
        } catch (final RuntimeException e) {
            return Optional.empty();
        }
    }

    private static Reply parse(final String text) {
        final String[] lines = text.split("\n", -1);
        final String[] words = lines[0].split(" ", -1);
        if (text.equals(Verdict.YES.letter)) {
            return of(Verdict.YES, 0);
        }
        if (words.length < WORDS) {
            throw new InvalidValueException("malformed reply, words=" + words.length);
        }
        final Map<DutyPart, String> reasons = new TreeMap<>();
        for (int i = 1; i < lines.length - 1; i++) {
            PartLines.read(lines[i], reasons);
        }
        final Map<DutyPart, Refusal> refused = new TreeMap<>();
        reasons.forEach((part, refusal) -> {
            final String[] fields = refusal.split(":", -1);
            refused.put(
                    part,
                    new Refusal(
                            Long.parseLong(fields[0]), Long.parseLong(fields[1], RADIX), refusal.endsWith(RESERVED)));
        });
        final int revision = words.length > WORDS ? Integer.parseInt(words[WORDS]) : 0;
        return new Reply(
                verdictOf(words[0]),
                Long.parseLong(words[1]),
                Long.parseLong(words[2], RADIX),
                refused,
                revision,
                words.length > WORDS + 1 ? Ballot.parseVoters(words[WORDS + 1]) : List.of());
    }

    private static Verdict verdictOf(final String letter) {
        for (final Verdict verdict : Verdict.values()) {
            if (verdict.letter.equals(letter)) {
                return verdict;
            }
        }
        // An unknown verdict of a later revision grants nothing.
        return Verdict.LATER;
    }
}

package io.gossip.duties.vote;

import io.gossip.InvalidValueException;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.PartLines;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a voter answers. Text: a line with the verdict, how long to wait, and a term; then the parts that it says no to, {@code LEFT:ASKER 0-5,7
 * NAME}, with {@code :rests} behind the asker where that is why.
 *
 * @param verdict on the question as a whole
 * @param waitMs how long a voter that has just started says no to all
 * @param top a term must be above it to be confirmed; 0 where none was too low
 * @param refused parts that somebody else has, or that rest; those that were asked for and are not here it says yes to
 */
public record Reply(Verdict verdict, long waitMs, long top, Map<DutyPart, Refusal> refused) {
    private static final int RADIX = 36;
    private static final int WORDS = 3;
    private static final String RESTS = ":rests";

    /** What a voter says to a whole question. */
    public enum Verdict {
        /** Yes, but for the parts that are named. */
        YES("y"),
        /** Who is asked to let a member go on with all that it has knows of other parts: name them. */
        WHICH("w"),
        /** It has just started, and may have given its word to others before. */
        YOUNG("n"),
        /** Its list of voters is another by more than one name. */
        OTHER_VOTERS("v"),
        /** Its duty time is shorter than the member's. */
        OTHER_TIME("t"),
        /** It remembers as many parts as it may, or has yet to write a higher term to disk. */
        LATER("l");

        private final String letter;

        Verdict(final String letter) {
            this.letter = letter;
        }
    }

    /**
     * Why a part cannot be had.
     *
     * @param leftMs how long that lasts unless it is given back before; 0 for a term that was too low
     * @param asker who has it, 0 for nobody
     * @param rests whether nobody may have it for that time, even if it is given back
     */
    public record Refusal(long leftMs, long asker, boolean rests) {}

    /** @return why that part cannot be had; null for yes */
    Refusal refusal(final DutyPart part) {
        return verdict == Verdict.YES ? refused.get(part) : new Refusal(Math.max(1, waitMs), 0, false);
    }

    static Reply of(final Verdict verdict, final long waitMs) {
        return new Reply(verdict, waitMs, 0, Map.of());
    }

    /** @return what is sent */
    public String toText() {
        if (verdict == Verdict.YES && top == 0 && refused.isEmpty()) {
            return verdict.letter;
        }
        final Map<DutyPart, String> said = new TreeMap<>();
        refused.forEach((part, no) ->
                said.put(part, no.leftMs() + ":" + Long.toString(no.asker(), RADIX) + (no.rests() ? RESTS : "")));
        return verdict.letter + ' ' + waitMs + ' ' + Long.toString(top, RADIX) + '\n' + PartLines.write(said);
    }

    /** @return empty where a later release answers otherwise */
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
            throw new InvalidValueException("no answer of a voter, words=" + words.length);
        }
        final Map<DutyPart, String> said = new TreeMap<>();
        for (int i = 1; i < lines.length - 1; i++) {
            PartLines.read(lines[i], said);
        }
        final Map<DutyPart, Refusal> refused = new TreeMap<>();
        said.forEach((part, no) -> {
            final String[] fields = no.split(":", -1);
            refused.put(
                    part, new Refusal(Long.parseLong(fields[0]), Long.parseLong(fields[1], RADIX), no.endsWith(RESTS)));
        });
        return new Reply(verdictOf(words[0]), Long.parseLong(words[1]), Long.parseLong(words[2], RADIX), refused);
    }

    private static Verdict verdictOf(final String letter) {
        for (final Verdict verdict : Verdict.values()) {
            if (verdict.letter.equals(letter)) {
                return verdict;
            }
        }
        // Of a later release: no yes, in any case.
        return Verdict.LATER;
    }
}

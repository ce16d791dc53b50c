package io.gossip.duties.vote;

import io.gossip.InvalidValueException;
import io.gossip.Question;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.PartLines;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What a member asks the voters. Text: a line with kind, asker, its duty time in milliseconds, voters and rest, then its parts, {@code TERM
 * 0-5,7 NAME}. Of {@link Kind#KEEP_ALL} kind, asker, count and digest.
 *
 * @param kind what it wants
 * @param asker a number that no other process has, nor this one after a new start
 * @param dutyTimeMs how long the member counts on a word, in whole
 * @param voters short hashes of the voters' names, sorted: lists that differ much could have two majorities
 * @param restMs how long nobody may have these parts anew, whatever becomes of the member; only with {@link Kind#KEEP}
 * @param terms by part; of {@link Kind#KEEP_ALL} none, but their number and a digest in the next two
 * @param count how many parts the member has
 * @param digest of them and their terms
 */
public record Ballot(
        Kind kind,
        long asker,
        long dutyTimeMs,
        List<Integer> voters,
        long restMs,
        Map<DutyPart, Long> terms,
        int count,
        long digest) {
    /** Under which voters are asked, in the text of a ballot; the answer is that of a {@link Reply}. */
    public static final Question<String, String> QUESTION = Question.utf8("gossip.duty");

    private static final int RADIX = 36;
    private static final int WORDS = 5;
    private static final int WORDS_OF_ALL = 4;
    /** Sums are cut to so many bits: one in 10^15 sets is taken for another. */
    private static final int DIGEST_BITS = 50;

    private static final long FNV_OFFSET = 0xCBF29CE484222325L;
    private static final long FNV_PRIME = 0x100000001B3L;

    /** What a member wants. */
    public enum Kind {
        /** To have parts. */
        TAKE("t"),
        /** To go on with parts, each of which is named. */
        KEEP("k"),
        /** To go on with all that the voter knows it to have: as short for a thousand as for one. */
        KEEP_ALL("a"),
        /** Nothing: it has stopped, or has not got them. */
        BACK("b");

        private final String letter;

        Kind(final String letter) {
            this.letter = letter;
        }

        private static Kind of(final String letter) {
            for (final Kind kind : values()) {
                if (kind.letter.equals(letter)) {
                    return kind;
                }
            }
            throw new InvalidValueException("no such kind of question, letter='" + letter + "'");
        }
    }

    /** @return whether an answer to it says something of that part of the asker's */
    boolean isAbout(final DutyPart part) {
        return kind == Kind.KEEP_ALL || terms.containsKey(part);
    }

    /** @return the sum of a hash of each, so that no order matters */
    static long digest(final Map<DutyPart, Long> terms) {
        long sum = 0;
        for (final Map.Entry<DutyPart, Long> entry : terms.entrySet()) {
            sum += digest(entry.getKey(), entry.getValue());
        }
        return cut(sum);
    }

    static long cut(final long sum) {
        return sum >>> (Long.SIZE - DIGEST_BITS);
    }

    static long digest(final DutyPart part, final long term) {
        long hash = hash(part.duty());
        hash = (hash ^ part.number()) * FNV_PRIME;
        return mixed(hash ^ mixed(term));
    }

    /** @return 64 bits of a name, the same on every machine */
    static long hash(final String name) {
        long hash = FNV_OFFSET;
        for (int i = 0; i < name.length(); i++) {
            hash = (hash ^ name.charAt(i)) * FNV_PRIME;
        }
        return mixed(hash);
    }

    /** @return what stands for a voter's name in {@link #voters} */
    public static int shortHash(final String name) {
        return (int) hash(name);
    }

    /** @return SplitMix64's scrambling of 64 bits */
    static long mixed(final long value) {
        final long a = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
        final long b = (a ^ (a >>> 27)) * 0x94D049BB133111EBL;
        return b ^ (b >>> 31);
    }

    /** Sent every second by who has anything, so shorter than the others: what it leaves out the voters have seen before. */
    private static Ballot all(final long asker, final int count, final long digest) {
        return new Ballot(Kind.KEEP_ALL, asker, 0, List.of(), 0, Map.of(), count, digest);
    }

    /** @return what is sent, the same to all voters */
    public String toText() {
        final String who = kind.letter + ' ' + Long.toString(asker, RADIX) + ' ';
        if (kind == Kind.KEEP_ALL) {
            return who + count + ' ' + Long.toString(digest, RADIX);
        }
        final Map<DutyPart, String> said = new TreeMap<>();
        terms.forEach((part, term) -> said.put(part, Long.toString(term, RADIX)));
        final String names = voters.stream().map(Integer::toHexString).collect(Collectors.joining(","));
        return who + dutyTimeMs + ' ' + names + ' ' + restMs + '\n' + PartLines.write(said);
    }

    /** @return empty where a later release asks otherwise */
    public static Optional<Ballot> read(final String text) {
        try {
            return Optional.of(parse(text));
        } catch (final RuntimeException e) {
            return Optional.empty();
        }
    }

    private static Ballot parse(final String text) {
        final String[] lines = text.split("\n", -1);
        final String[] words = lines[0].split(" ", -1);
        if (words.length == WORDS_OF_ALL && Kind.of(words[0]) == Kind.KEEP_ALL) {
            return all(Long.parseLong(words[1], RADIX), Integer.parseInt(words[2]), Long.parseLong(words[3], RADIX));
        }
        if (words.length < WORDS) {
            throw new InvalidValueException("no question of duties, words=" + words.length);
        }
        final Map<DutyPart, String> said = new TreeMap<>();
        for (int i = 1; i < lines.length - 1; i++) {
            PartLines.read(lines[i], said);
        }
        final Map<DutyPart, Long> terms = new TreeMap<>();
        said.forEach((part, term) -> terms.put(part, Long.parseLong(term, RADIX)));
        final String[] names = words[3].split(",", -1);
        final List<Integer> voters = new ArrayList<>();
        for (final String name : names) {
            voters.add(Integer.parseUnsignedInt(name, 16));
        }
        final long asker = Long.parseLong(words[1], RADIX);
        return new Ballot(
                Kind.of(words[0]), asker, Long.parseLong(words[2]), voters, Long.parseLong(words[4]), terms, 0, 0);
    }
}

package io.gossip.duties.vote;

import io.gossip.InvalidValueException;
import io.gossip.Question;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.PartLines;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A member's request to the voters, sent as text. The first line has the kind, the requester, its duty time in milliseconds, the voters and
 * the minimum hold time, optionally followed by the other {@link LockFields}, and then by {@code HOLD:RESERVE:SERIAL,...} for each name in
 * sorted order. Further lines name the shards as {@code TOKEN 0-5,7 NAME}. A {@link Kind#RENEW_ALL} has only the kind, the requester, the count and the digest.
 *
 * @param kind the operation
 * @param requester the random id of the requesting process, which is new at each start
 * @param dutyTimeMs the requester's duty time
 * @param voters sorted short hashes of the voters' names; lists that differ by more than one name could have disjoint majorities
 * @param lock the options of a lock
 * @param tokens the fencing token of each lease; empty for {@link Kind#RENEW_ALL}
 * @param count the number of leases of a {@link Kind#RENEW_ALL}
 * @param digest a digest of their names and tokens
 * @param reservations the times and the serial number of each name if several reservations are restored together, and otherwise empty. Voters
 *     before revision 3 apply {@code lock} to all names instead
 */
public record Ballot(
        Kind kind,
        long requester,
        long dutyTimeMs,
        List<Integer> voters,
        LockFields lock,
        Map<DutyPart, Long> tokens,
        int count,
        long digest,
        Map<DutyPart, LockFields> reservations) {
    /** Carries the text of a ballot to a voter, and the text of its {@link Reply} back. */
    public static final Question<String, String> QUESTION = Question.utf8("gossip.duty");

    private static final int RADIX = 36;
    private static final int WORDS = 5;
    private static final int WORDS_OF_ALL = 4;
    private static final int RESERVATIONS_WORD = 9;
    /** Digests are truncated to this length. Two sets collide with a probability of about 10^-15. */
    private static final int DIGEST_BITS = 50;

    private static final long FNV_OFFSET = 0xCBF29CE484222325L;
    private static final long FNV_PRIME = 0x100000001B3L;

    /** The operations of the protocol. */
    public enum Kind {
        /** Acquires the named leases. */
        ACQUIRE("t"),
        /** Renews the named leases. */
        RENEW("k"),
        /** Renews all leases of the requester. Its length does not depend on their number. */
        RENEW_ALL("a"),
        /** Releases the named leases, or withdraws a request for them. */
        RELEASE("b");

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
            throw new InvalidValueException("unknown kind of ballot, letter='" + letter + "'");
        }
    }

    /** Creates a ballot whose lock fields apply to all names. */
    public Ballot(
            final Kind kind,
            final long requester,
            final long dutyTimeMs,
            final List<Integer> voters,
            final LockFields lock,
            final Map<DutyPart, Long> tokens,
            final int count,
            final long digest) {
        this(kind, requester, dutyTimeMs, voters, lock, tokens, count, digest, Map.of());
    }

    /** Returns this ballot with separate lock fields for each of its names. */
    Ballot withReservations(final Map<DutyPart, LockFields> fields) {
        return new Ballot(kind, requester, dutyTimeMs, voters, lock, tokens, count, digest, fields);
    }

    /** Returns the lock fields that apply to a name. */
    LockFields lockOf(final DutyPart name) {
        return reservations.getOrDefault(name, lock);
    }

    /** Returns whether a reply to this ballot applies to the given lease. */
    boolean isAbout(final DutyPart part) {
        return kind == Kind.RENEW_ALL || tokens.containsKey(part);
    }

    /** Returns the sum of the hashes of all entries, which does not depend on their order. */
    static long digest(final Map<DutyPart, Long> tokens) {
        long sum = 0;
        for (final Map.Entry<DutyPart, Long> entry : tokens.entrySet()) {
            sum += digest(entry.getKey(), entry.getValue());
        }
        return truncate(sum);
    }

    static long truncate(final long sum) {
        return sum >>> (Long.SIZE - DIGEST_BITS);
    }

    static long digest(final DutyPart part, final long token) {
        long hash = hash(part.duty());
        hash = (hash ^ part.number()) * FNV_PRIME;
        return mixed(hash ^ mixed(token));
    }

    /** Returns a hash that is the same on every machine. */
    static long hash(final String name) {
        long hash = FNV_OFFSET;
        for (int i = 0; i < name.length(); i++) {
            hash = (hash ^ name.charAt(i)) * FNV_PRIME;
        }
        return mixed(hash);
    }

    /** Returns the hash that represents a voter's name in {@link #voters}. */
    public static int shortHash(final String name) {
        return (int) hash(name);
    }

    /** Applies the finalizer of SplitMix64. */
    static long mixed(final long value) {
        final long a = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
        final long b = (a ^ (a >>> 27)) * 0x94D049BB133111EBL;
        return b ^ (b >>> 31);
    }

    /** Omits the settings, which the voters have checked when they granted the leases. */
    private static Ballot all(final long requester, final int count, final long digest) {
        return new Ballot(Kind.RENEW_ALL, requester, 0, List.of(), LockFields.NONE, Map.of(), count, digest);
    }

    /** Returns a renewal without leases. Voters of every release compare its settings with their own, and grant nothing. */
    public static Ballot settingsCheck(final DutyTimes times, final List<Integer> voters) {
        return new BallotFactory(Reply.UNKNOWN_OWNER, times, voters).of(Kind.RENEW, List.of(), LockFields.NONE);
    }

    /** Returns whether this is a {@link #settingsCheck}. */
    public boolean isSettingsCheck() {
        return kind == Kind.RENEW && tokens.isEmpty();
    }

    static String votersText(final List<Integer> voters) {
        return voters.stream().map(Integer::toHexString).collect(Collectors.joining(","));
    }

    static List<Integer> parseVoters(final String word) {
        final List<Integer> voters = new ArrayList<>();
        for (final String name : word.split(",", -1)) {
            voters.add(Integer.parseUnsignedInt(name, 16));
        }
        return voters;
    }

    /** Returns a request that ends another process's reservation. It releases no grant, because its requester owns none. */
    public static Ballot forcedRelease(final DutyPart name, final long token, final long remainingMs) {
        final LockFields fields = new LockFields(0, remainingMs, Reservation.FORCED_SERIAL, 0);
        return new Ballot(Kind.RELEASE, Reply.UNKNOWN_OWNER, 0, List.of(0), fields, Map.of(name, token), 0, 0);
    }

    /** Returns the text that is sent to every voter. */
    public String toText() {
        final String head = kind.letter + ' ' + Long.toString(requester, RADIX) + ' ';
        if (kind == Kind.RENEW_ALL) {
            return head + count + ' ' + Long.toString(digest, RADIX);
        }
        final Map<DutyPart, String> fields = new TreeMap<>();
        tokens.forEach((part, token) -> fields.put(part, Long.toString(token, RADIX)));
        final String names = votersText(voters);
        final String appended = lock.needsRevision1()
                ? " " + lock.reserveMs() + ' ' + lock.serial() + ' ' + lock.ticket() + ' ' + lock.mode().letter
                        + reservationsText()
                : "";
        return head + dutyTimeMs + ' ' + names + ' ' + lock.holdMs() + appended + '\n' + PartLines.write(fields);
    }

    private String reservationsText() {
        final StringJoiner text = new StringJoiner(",", " ", "").setEmptyValue("");
        new TreeMap<>(reservations)
                .values()
                .forEach(one -> text.add(Long.toString(one.holdMs(), RADIX)
                        + ':'
                        + Long.toString(one.reserveMs(), RADIX)
                        + ':'
                        + Long.toString(one.serial(), RADIX)));
        return text.toString();
    }

    /** Parses a ballot, and returns empty if it is malformed or of an unknown kind. */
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
        if (words.length == WORDS_OF_ALL && Kind.of(words[0]) == Kind.RENEW_ALL) {
            return all(Long.parseLong(words[1], RADIX), Integer.parseInt(words[2]), Long.parseLong(words[3], RADIX));
        }
        if (words.length < WORDS) {
            throw new InvalidValueException("malformed ballot, words=" + words.length);
        }
        final Map<DutyPart, String> fields = new TreeMap<>();
        for (int i = 1; i < lines.length - 1; i++) {
            PartLines.read(lines[i], fields);
        }
        final Map<DutyPart, Long> tokens = new TreeMap<>();
        fields.forEach((part, token) -> tokens.put(part, Long.parseLong(token, RADIX)));
        final List<Integer> voters = parseVoters(words[3]);
        final long requester = Long.parseLong(words[1], RADIX);
        final LockFields lock = new LockFields(
                number(words, 4),
                number(words, 5),
                number(words, 6),
                number(words, 7),
                LockFields.Mode.of(words.length > 8 ? words[8] : ""));
        final Map<DutyPart, LockFields> reservations =
                words.length > RESERVATIONS_WORD && lock.mode() == LockFields.Mode.RESTORE
                        ? parseReservations(words[RESERVATIONS_WORD], tokens.keySet())
                        : Map.of();
        return new Ballot(
                Kind.of(words[0]), requester, Long.parseLong(words[2]), voters, lock, tokens, 0, 0, reservations);
    }

    private static Map<DutyPart, LockFields> parseReservations(final String word, final Set<DutyPart> sortedNames) {
        final String[] entries = word.split(",", -1);
        if (entries.length != sortedNames.size()) {
            throw new InvalidValueException("malformed ballot, reservations=" + entries.length);
        }
        final Map<DutyPart, LockFields> reservations = new TreeMap<>();
        for (final DutyPart name : sortedNames) {
            final String[] fields = entries[reservations.size()].split(":", -1);
            reservations.put(
                    name,
                    new LockFields(
                            Long.parseLong(fields[0], RADIX),
                            Long.parseLong(fields[1], RADIX),
                            Long.parseLong(fields[2], RADIX),
                            0,
                            LockFields.Mode.RESTORE));
        }
        return reservations;
    }

    /** Returns 0 for a field that the sender has left out. */
    private static long number(final String[] words, final int index) {
        return index < words.length ? Long.parseLong(words[index]) : 0;
    }
}

package io.gossip.spi.duty;

import io.gossip.InvalidValueException;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.ValueCodec;
import io.gossip.spi.Arguments;
import io.gossip.spi.NioBuffer;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The lease state that a member publishes under the key {@code gossip.duties}. It is stored as readable text, and readers ignore lines
 * that a later release adds:
 *
 * <pre>
 * offer 64 orders                                  the member is a candidate for the 64 shards of a duty
 * away 4-5 orders                                  it declines these shards for now, because the application's callback fails or hangs
 * hold:1767225600123:1767225600456 0-3,7 orders    it holds these shards, with this fencing token, since this time on its wall clock
 * rest:1767225600123:k3x9:3600000 0 nightly        a voter: the lock's minimum hold time for this token and owner lasts so many more milliseconds
 * bound 1767229200123                              a voter has granted no fencing token above this one
 * time 3000                                        the longest time in milliseconds for which a grant to or by this member is relied on
 * revision 2                                       the protocol revision of a voter or candidate, unless it is 0
 * </pre>
 *
 * @param offers the number of shards of each duty for which the member is a candidate
 * @param away the shards that it declines for now
 * @param held the leases that it holds
 * @param rests the minimum hold times that a voter enforces
 * @param bound the upper bound of the fencing tokens that a voter has granted; 0 for other members
 * @param timeMs the longest duty time of a grant to or by the member; 0 if it has held no lease and is not a voter
 * @param revision the revision of the lease protocol that the member implements
 */
public record DutyRecord(
        Map<String, Integer> offers,
        Set<DutyPart> away,
        Map<DutyPart, Held> held,
        Map<DutyPart, Rest> rests,
        long bound,
        long timeMs,
        int revision) {

    /**
     * The current revision of the lease protocol. Revision 1 added reservations, wait queues and the even division of shards. Revision 2 added
     * notifications for waiters, and the restoration and forced release of reservations. Revision 3 added the restoration of unequal
     * reservations in one request.
     */
    public static final int REVISION = 3;

    /** The empty record. */
    public static final DutyRecord NONE = new DutyRecord(Map.of(), Set.of(), Map.of(), Map.of(), 0, 0);

    /** The name of {@link #KEY}. */
    public static final String KEY_NAME = "gossip.duties";

    /** The key of the record in the store. */
    public static final StoreKey<DutyRecord> KEY =
            StoreKey.of(KEY_NAME, ValueCodec.text(DutyRecord::toText, DutyRecord::parse));

    private static final String OFFER = "offer";
    private static final String AWAY = "away";
    private static final String HOLD = "hold:";
    private static final String REST = "rest:";
    private static final String BOUND = "bound ";
    private static final String TIME = "time ";
    private static final String REVISION_LINE = "revision ";
    private static final int RADIX = 36;

    /**
     * A lease that the member holds.
     *
     * @param term the fencing token, which rises with each holder
     * @param sinceMs when the lease was acquired, by the holder's wall clock
     */
    public record Held(long term, long sinceMs) {}

    /**
     * A minimum hold time, during which no other process may acquire the lock.
     *
     * @param term the owner's fencing token
     * @param asker the owner's requester id
     * @param leftMs the remaining time when the record was written
     */
    public record Rest(long term, long asker, long leftMs) {}

    /** @throws InvalidValueException when a component is null */
    public DutyRecord {
        offers = Collections.unmodifiableMap(new TreeMap<>(Arguments.notNull(offers, "offers")));
        away = Collections.unmodifiableSet(new TreeSet<>(Arguments.notNull(away, "away")));
        held = Collections.unmodifiableMap(new TreeMap<>(Arguments.notNull(held, "held")));
        rests = Collections.unmodifiableMap(new TreeMap<>(Arguments.notNull(rests, "rests")));
    }

    /** Creates a record of revision 0. */
    public DutyRecord(
            final Map<String, Integer> offers,
            final Set<DutyPart> away,
            final Map<DutyPart, Held> held,
            final Map<DutyPart, Rest> rests,
            final long bound,
            final long timeMs) {
        this(offers, away, held, rests, bound, timeMs, 0);
    }

    /**
     * Decodes a stored record for display.
     *
     * @param member the owner of the record
     * @param value the stored bytes
     * @return the record, or {@link #NONE} if it is malformed
     */
    public static DutyRecord read(final NodeId member, final byte[] value) {
        Arguments.notNull(member, "member");
        Arguments.notNull(value, "value");
        try {
            final NioBuffer buffer = NioBuffer.allocate(0);
            buffer.wrap(value);
            return KEY.decode(member, buffer, 0, value.length);
        } catch (final RuntimeException e) {
            return NONE;
        }
    }

    /** Returns whether the member lists the lease with this fencing token as held. */
    public boolean holds(final DutyPart part, final long token) {
        final Held lease = held.get(Arguments.notNull(part, "part"));
        return lease != null && lease.term() == token;
    }

    /**
     * Shrinks a record that is too large for the store, by dropping half of its least important entries. Held locks go first, then
     * minimum hold times, which voters also keep in memory, and then held shards.
     *
     * @return the smaller record, or an equal one if no such entry is left
     */
    public DutyRecord halved() {
        final Map<DutyPart, Held> locks = new TreeMap<>(held);
        locks.keySet().removeIf(part -> offers.containsKey(part.duty()));
        if (locks.isEmpty() && !rests.isEmpty()) {
            final Map<DutyPart, Rest> fewer = new TreeMap<>(rests);
            fewer.keySet().removeAll(secondHalf(fewer.keySet()));
            return new DutyRecord(offers, away, held, fewer, bound, timeMs, revision);
        }
        final Map<DutyPart, Held> fewer = new TreeMap<>(held);
        fewer.keySet().removeAll(secondHalf(locks.isEmpty() ? held.keySet() : locks.keySet()));
        return new DutyRecord(offers, away, fewer, rests, bound, timeMs, revision);
    }

    private static Set<DutyPart> secondHalf(final Set<DutyPart> all) {
        return all.stream().skip(all.size() / 2).collect(Collectors.toSet());
    }

    private String toText() {
        final Map<DutyPart, String> marked = new TreeMap<>();
        final StringBuilder text = new StringBuilder();
        final Map<Integer, StringJoiner> duties = new LinkedHashMap<>();
        offers.forEach((duty, parts) -> duties.computeIfAbsent(parts, any -> new StringJoiner(PartLines.SEPARATOR))
                .add(duty));
        duties.forEach((parts, names) -> text.append(OFFER)
                .append(' ')
                .append(parts)
                .append(' ')
                .append(names)
                .append('\n'));
        away.forEach(part -> marked.put(part, AWAY));
        text.append(PartLines.write(marked));
        marked.clear();
        held.forEach((part, one) -> marked.put(part, HOLD + one.term() + ':' + one.sinceMs()));
        text.append(PartLines.write(marked));
        marked.clear();
        rests.forEach((part, one) ->
                marked.put(part, REST + one.term() + ':' + Long.toString(one.asker(), RADIX) + ':' + one.leftMs()));
        text.append(PartLines.write(marked));
        append(BOUND, bound, text);
        append(TIME, timeMs, text);
        append(REVISION_LINE, revision, text);
        return text.toString();
    }

    private static void append(final String prefix, final long number, final StringBuilder text) {
        if (number != 0) {
            text.append(prefix).append(number).append('\n');
        }
    }

    private static DutyRecord parse(final String text) {
        final Map<String, Integer> offers = new TreeMap<>();
        final Set<DutyPart> away = new TreeSet<>();
        final Map<DutyPart, Held> held = new TreeMap<>();
        final Map<DutyPart, Rest> rests = new TreeMap<>();
        long bound = 0;
        long timeMs = 0;
        int revision = 0;
        final Map<DutyPart, String> labels = new TreeMap<>();
        for (final String line : text.split("\n", -1)) {
            labels.clear();
            if (line.startsWith(BOUND)) {
                bound = Long.parseLong(line.substring(BOUND.length()));
            } else if (line.startsWith(TIME)) {
                timeMs = Long.parseLong(line.substring(TIME.length()));
            } else if (line.startsWith(REVISION_LINE)) {
                revision = Integer.parseInt(line.substring(REVISION_LINE.length()));
            } else if (line.startsWith(OFFER + ' ')) {
                final String[] fields = line.split(" ", 3);
                final int parts = checkedParts(Integer.parseInt(fields[1]));
                for (final String duty : PartLines.names(fields[2])) {
                    offers.put(new DutyPart(duty, 0).duty(), parts);
                }
            } else if (line.startsWith(AWAY + ' ')) {
                PartLines.read(line, labels);
                away.addAll(labels.keySet());
            } else if (line.startsWith(HOLD)) {
                final String[] fields = PartLines.read(line, labels).split(":", -1);
                final Held one = new Held(Long.parseLong(fields[1]), Long.parseLong(fields[2]));
                labels.keySet().forEach(part -> held.put(part, one));
            } else if (line.startsWith(REST)) {
                final String[] fields = PartLines.read(line, labels).split(":", -1);
                final Rest one = new Rest(
                        Long.parseLong(fields[1]), Long.parseLong(fields[2], RADIX), Long.parseLong(fields[3]));
                labels.keySet().forEach(part -> rests.put(part, one));
            }
            final long offered =
                    offers.values().stream().mapToLong(parts -> parts).sum();
            checkedParts((int) Math.max(1, Math.max(offered, away.size() + held.size() + rests.size())));
        }
        return new DutyRecord(offers, away, held, rests, bound, timeMs, revision);
    }

    /**
     * Validates a number of shards.
     *
     * @param parts the number of shards of a duty
     * @return the argument
     * @throws InvalidValueException when it is not 1 to {@value DutyPart#MAX_PARTS}
     */
    public static int checkedParts(final int parts) {
        Arguments.inRange(parts, 1, DutyPart.MAX_PARTS, "parts");
        return parts;
    }
}

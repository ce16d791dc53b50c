package io.gossip.duties.record;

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
 * What a member says of duties under the key {@code gossip.duties}. Text, a line for each thing said, so that people can read it; readers
 * pass over lines that a later release adds:
 *
 * <pre>
 * offer 64 orders                                  it takes its share of 64 parts
 * away 4-5 orders                                  it takes none of these for now: the user's code there fails, or has not come back
 * hold:1767225600123:1767225600456 0-3,7 orders    it has these, with this term, since that time by its wall clock
 * rest:1767225600123:k3x9:3600000 0 nightly        a voter: nobody but that asker has it for so many milliseconds more
 * bound 1767229200123                              a voter: it has confirmed no term above
 * time 3000                                        it goes by words of voters, or a voter's words are gone by, for so many milliseconds
 * revision 1                                       the protocol revision of a voter or candidate, unless it is 0
 * </pre>
 *
 * @param offers how many parts the member takes its share of, by duty
 * @param away parts it does not take for now
 * @param held what it has
 * @param rests what nobody else may have for a while; of voters
 * @param bound no term above it was confirmed; of voters, 0 of others
 * @param timeMs the longest duty time by which the member goes, or others may by its word; 0 where it has had nothing and confirms nothing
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

    /** The current revision of the lease protocol. Revision 1 added reservations, wait queues and the even division of shards. */
    public static final int REVISION = 1;

    /** Nothing. */
    public static final DutyRecord NONE = new DutyRecord(Map.of(), Set.of(), Map.of(), Map.of(), 0, 0);

    /** Where it stands. */
    public static final StoreKey<DutyRecord> KEY =
            StoreKey.of("gossip.duties", ValueCodec.text(DutyRecord::toText, DutyRecord::parse));

    private static final String OFFER = "offer";
    private static final String AWAY = "away";
    private static final String HOLD = "hold:";
    private static final String REST = "rest:";
    private static final String BOUND = "bound ";
    private static final String TIME = "time ";
    private static final String REVISION_LINE = "revision ";
    private static final int RADIX = 36;

    /**
     * @param term rises with each holder
     * @param sinceMs when it began, by the holder's wall clock
     */
    public record Held(long term, long sinceMs) {}

    /**
     * @param term of who may go on
     * @param asker the same
     * @param leftMs how much longer, as of the write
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
     * Reads what a member says, for those that show it.
     *
     * @param member who says it
     * @param value as it is stored
     * @return the record; {@link #NONE} where a later release writes it otherwise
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

    /**
     * Leaves out half of what others can best do without, for where there is no room for all: first locks that it has, then rests, which
     * voters remember besides, then what it has of duties.
     *
     * @return the same when nothing of these is left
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

    private static void append(final String what, final long number, final StringBuilder text) {
        if (number != 0) {
            text.append(what).append(number).append('\n');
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
        final Map<DutyPart, String> said = new TreeMap<>();
        for (final String line : text.split("\n", -1)) {
            said.clear();
            if (line.startsWith(BOUND)) {
                bound = Long.parseLong(line.substring(BOUND.length()));
            } else if (line.startsWith(TIME)) {
                timeMs = Long.parseLong(line.substring(TIME.length()));
            } else if (line.startsWith(REVISION_LINE)) {
                revision = Integer.parseInt(line.substring(REVISION_LINE.length()));
            } else if (line.startsWith(OFFER + ' ')) {
                final String[] words = line.split(" ", 3);
                final int parts = checkedParts(Integer.parseInt(words[1]));
                for (final String duty : PartLines.names(words[2])) {
                    offers.put(new DutyPart(duty, 0).duty(), parts);
                }
            } else if (line.startsWith(AWAY + ' ')) {
                PartLines.read(line, said);
                away.addAll(said.keySet());
            } else if (line.startsWith(HOLD)) {
                final String[] words = PartLines.read(line, said).split(":", -1);
                final Held one = new Held(Long.parseLong(words[1]), Long.parseLong(words[2]));
                said.keySet().forEach(part -> held.put(part, one));
            } else if (line.startsWith(REST)) {
                final String[] words = PartLines.read(line, said).split(":", -1);
                final Rest one =
                        new Rest(Long.parseLong(words[1]), Long.parseLong(words[2], RADIX), Long.parseLong(words[3]));
                said.keySet().forEach(part -> rests.put(part, one));
            }
            final long offered =
                    offers.values().stream().mapToLong(parts -> parts).sum();
            checkedParts((int) Math.max(1, Math.max(offered, away.size() + held.size() + rests.size())));
        }
        return new DutyRecord(offers, away, held, rests, bound, timeMs, revision);
    }

    /**
     * @param parts that a duty is to have
     * @return the same
     * @throws InvalidValueException when it is not 1 to {@value DutyPart#MAX_PARTS}
     */
    public static int checkedParts(final int parts) {
        Arguments.inRange(parts, 1, DutyPart.MAX_PARTS, "parts");
        return parts;
    }
}

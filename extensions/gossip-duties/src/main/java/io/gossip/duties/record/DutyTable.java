package io.gossip.duties.record;

import io.gossip.GossipStore;
import io.gossip.NodeId;
import io.gossip.NodeValue;
import io.gossip.spi.Arguments;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Who has which duty, as far as the records of members tell. Needs the records only, and not the module that writes them. */
public final class DutyTable {
    private static final Comparator<Share> ORDER = Comparator.comparing(Share::duty)
            .thenComparing(share -> share.parts().get(0));

    private DutyTable() {}

    /**
     * One part of a duty that somebody takes or has.
     *
     * @param part which
     * @param holder who has it; empty for nobody who is up
     * @param term by which it is had, 0 for none
     * @param sinceMs since when, in milliseconds since 1970 by the holder's clock; 0 for none
     */
    public record Row(DutyPart part, Optional<NodeId> holder, long term, long sinceMs) {}

    /**
     * Parts of one duty that one member has since the same moment, or that nobody has.
     *
     * @param duty its name
     * @param parts in their order
     * @param count how many parts the duty has, as far as is known
     * @param holder who has them; empty for nobody who is up
     * @param sinceMs as of {@link Row}
     */
    public record Share(String duty, List<Integer> parts, int count, Optional<NodeId> holder, long sinceMs) {
        /** @throws io.gossip.InvalidValueException when a component is null */
        public Share {
            Arguments.notNull(duty, "duty");
            parts = Arguments.copyOf(parts, "parts");
            Arguments.notNull(holder, "holder");
        }

        /** @return the parts as people write them, {@code 0-5,7}; empty for a duty that is not divided */
        public String partsText() {
            return count == 1 ? "" : PartLines.ranges(parts);
        }
    }

    /** @return records of members that are up, as a node holds them, by member */
    public static Map<NodeId, DutyRecord> up(final GossipStore store) {
        final Map<NodeId, DutyRecord> up = new TreeMap<>();
        for (final NodeValue<DutyRecord> said :
                Arguments.notNull(store, "store").storeKeyValue(DutyRecord.KEY).values()) {
            if (said.value().isPresent() && said.status().countsAsUp()) {
                up.put(said.id(), said.value().get());
            }
        }
        return up;
    }

    /**
     * @param up records of members that are up
     * @return parts in their order
     */
    public static List<Row> of(final Map<NodeId, DutyRecord> up) {
        final Map<DutyPart, Row> rows = new TreeMap<>();
        final Map<String, Integer> offers = new HashMap<>();
        Arguments.notNull(up, "up").forEach((node, record) -> {
            record.offers().forEach((duty, parts) -> offers.merge(duty, parts, Math::max));
            record.held()
                    .forEach((part, held) -> rows.merge(
                            part,
                            new Row(part, Optional.of(node), held.term(), held.sinceMs()),
                            (one, other) -> one.term() >= other.term() ? one : other));
        });
        offers.forEach((duty, parts) -> {
            for (int number = 0; number < parts; number++) {
                final DutyPart part = new DutyPart(duty, number);
                rows.putIfAbsent(part, new Row(part, Optional.empty(), 0, 0));
            }
        });
        return new ArrayList<>(rows.values());
    }

    /**
     * The same for people, in as few lines as say it.
     *
     * @param up records of members that are up
     * @return in the order of duties, then of the first part
     */
    public static List<Share> shares(final Map<NodeId, DutyRecord> up) {
        final List<Row> rows = of(up);
        final Map<String, Integer> counts = new HashMap<>();
        rows.forEach(row -> counts.merge(row.part().duty(), 1, Integer::sum));
        final Map<Share, List<Integer>> parts = new HashMap<>();
        for (final Row row : rows) {
            final String duty = row.part().duty();
            final Share key = new Share(duty, List.of(), counts.get(duty), row.holder(), row.sinceMs());
            parts.computeIfAbsent(key, any -> new ArrayList<>()).add(row.part().number());
        }
        return parts.entrySet().stream()
                .map(one -> new Share(
                        one.getKey().duty(),
                        List.copyOf(one.getValue()),
                        one.getKey().count(),
                        one.getKey().holder(),
                        one.getKey().sinceMs()))
                .sorted(ORDER)
                .toList();
    }

    /** @return who has it; empty for nobody who is up */
    public static Optional<NodeId> holder(final GossipStore store, final DutyPart part) {
        Arguments.notNull(store, "store");
        Arguments.notNull(part, "part");
        return holder(up(store), part);
    }

    /** Returns the holder of a shard according to the records of the members that are up; of several, the one with the highest token. */
    public static Optional<NodeId> holder(final Map<NodeId, DutyRecord> up, final DutyPart part) {
        Arguments.notNull(up, "up");
        Arguments.notNull(part, "part");
        Optional<NodeId> holder = Optional.empty();
        long top = 0;
        for (final Map.Entry<NodeId, DutyRecord> one : up.entrySet()) {
            final DutyRecord.Held held = one.getValue().held().get(part);
            if (held != null && held.term() > top) {
                holder = Optional.of(one.getKey());
                top = held.term();
            }
        }
        return holder;
    }
}

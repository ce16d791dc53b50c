package io.gossip.spi.duty;

import io.gossip.ClusterView;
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

/** Derives the holders of shards and locks from the members' {@linkplain DutyRecord records}. */
public final class DutyTable {
    private static final Comparator<Share> ORDER = Comparator.comparing(Share::duty)
            .thenComparing(share -> share.parts().get(0));

    private DutyTable() {}

    /**
     * A shard or lock that is offered or held.
     *
     * @param part the shard or lock
     * @param holder its holder; empty if no member that is up holds it
     * @param term the holder's fencing token, or 0
     * @param sinceMs when it was acquired, in milliseconds since 1970 by the holder's clock, or 0
     */
    public record Row(DutyPart part, Optional<NodeId> holder, long term, long sinceMs) {}

    /**
     * The shards of one duty that one member acquired at the same time, or that have no holder.
     *
     * @param duty the name of the duty
     * @param parts the numbers of the shards, ascending
     * @param count the number of known shards of the duty
     * @param holder their holder; empty if no member that is up holds them
     * @param sinceMs as in {@link Row}
     */
    public record Share(String duty, List<Integer> parts, int count, Optional<NodeId> holder, long sinceMs) {
        /** @throws io.gossip.InvalidValueException when a component is null */
        public Share {
            Arguments.notNull(duty, "duty");
            parts = Arguments.copyOf(parts, "parts");
            Arguments.notNull(holder, "holder");
        }

        /** Returns the shards as ranges, such as {@code 0-5,7}, or an empty string if the duty has only one. */
        public String partsText() {
            return count == 1 ? "" : PartLines.ranges(parts);
        }
    }

    /** Returns the records of the members that are up. */
    public static Map<NodeId, DutyRecord> up(final GossipStore store) {
        final Map<NodeId, DutyRecord> up = new TreeMap<>();
        for (final NodeValue<DutyRecord> stored :
                Arguments.notNull(store, "store").storeKeyValue(DutyRecord.KEY).values()) {
            if (stored.value().isPresent() && stored.status().countsAsUp()) {
                up.put(stored.id(), stored.value().get());
            }
        }
        return up;
    }

    /** Returns those of the given records whose members are up in a view. */
    public static Map<NodeId, DutyRecord> up(final Map<NodeId, DutyRecord> records, final ClusterView view) {
        Arguments.notNull(view, "view");
        final Map<NodeId, DutyRecord> up = new TreeMap<>(Arguments.notNull(records, "records"));
        up.keySet().removeIf(id -> {
            final ClusterView.Member member = view.members().get(id);
            return member == null || !member.status().countsAsUp();
        });
        return up;
    }

    /** Returns one row for each shard and lock in the records of the members that are up, ordered by duty and number. */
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

    /** Groups the rows of {@link #of} for display, ordered by duty and first shard. */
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

    /** Returns the holder of a shard; empty if no member that is up holds it. */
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

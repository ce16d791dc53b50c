package io.gossip.memberlist.gob;

import io.gossip.memberlist.wire.Bytes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state that a libopenstorage/gossip node publishes. The record with the later timestamp wins.
 *
 * @param id the node id
 * @param generation the node's generation number
 * @param lastUpdate the time of the last write, by the owner's clock
 * @param status the status that the node reports for itself
 * @param values the values by key. {@code String}, {@code Long}, {@code Boolean} and {@link Bytes} can be encoded; decoding also
 *     yields maps, lists, {@code Double} and {@code Instant}
 * @param quorumMember whether the node counts for the quorum
 * @param clusterDomain the node's failure domain
 * @param address the node's address
 */
public record GoRecord(
        String id,
        long generation,
        Instant lastUpdate,
        int status,
        SortedMap<String, Object> values,
        boolean quorumMember,
        String clusterDomain,
        String address) {

    public GoRecord {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    /** Encodes records as the user state of a push/pull exchange. */
    public static Bytes encode(final Collection<GoRecord> records) {
        final GobWriter value = new GobWriter().integer(GoTypes.RECORDS).uint(0).uint(records.size());
        for (final GoRecord node : records) {
            final StructWriter fields = new StructWriter(value.text(node.id))
                    .text(0, node.id)
                    .uint(1, node.generation)
                    .time(2, node.lastUpdate)
                    .uint(4, node.status);
            fields.field(5).values(node.values);
            fields.uint(6, node.quorumMember ? 1 : 0)
                    .text(7, node.clusterDomain)
                    .text(8, node.address)
                    .end();
        }
        return GoTypes.defineRecords().message(value).toBytes();
    }

    /** Decodes the user state of a push/pull exchange. Returns no records if it is malformed. */
    public static List<GoRecord> decode(final Bytes bytes) {
        final List<GoRecord> records = new ArrayList<>();
        if (GobReader.readOrNull(bytes) instanceof final Map<?, ?> nodes) {
            for (final Object node : nodes.values()) {
                if (node instanceof final Map<?, ?> fields) {
                    records.add(read(fields));
                }
            }
        }
        return records;
    }

    private static GoRecord read(final Map<?, ?> fields) {
        final SortedMap<String, Object> values = new TreeMap<>();
        if (fields.get("Value") instanceof final Map<?, ?> entries) {
            entries.forEach((key, value) -> values.put(String.valueOf(key), value));
        }
        return new GoRecord(
                Fields.text(fields, "Id"),
                Fields.number(fields, "GenNumber"),
                Fields.time(fields, "LastUpdateTs"),
                (int) Fields.number(fields, "Status"),
                values,
                Fields.bool(fields, "QuorumMember"),
                Fields.text(fields, "ClusterDomain"),
                Fields.text(fields, "Addr"));
    }
}

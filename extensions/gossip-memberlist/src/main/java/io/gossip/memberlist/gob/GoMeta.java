package io.gossip.memberlist.gob;

import io.gossip.memberlist.wire.Bytes;
import java.time.Instant;
import java.util.Map;

/**
 * The memberlist metadata of a libopenstorage/gossip node.
 *
 * @param clusterId the cluster id, which must match for a node to join
 * @param gossipVersion the version, which must match too
 * @param id the node id
 * @param generation the node's generation number
 * @param lastUpdate when the metadata was created
 */
public record GoMeta(String clusterId, String gossipVersion, String id, long generation, Instant lastUpdate) {
    public Bytes encode() {
        final GobWriter value = new GobWriter().integer(GoTypes.META);
        new StructWriter(value)
                .text(0, clusterId)
                .text(1, gossipVersion)
                .text(2, id)
                .uint(3, generation)
                .time(4, lastUpdate)
                .end();
        return GoTypes.defineMeta().message(value).toBytes();
    }

    /** Decodes metadata, or returns null if it is not a gob struct. */
    public static GoMeta decodeOrNull(final Bytes bytes) {
        if (!(GobReader.readOrNull(bytes) instanceof final Map<?, ?> fields)) {
            return null;
        }
        return new GoMeta(
                Fields.text(fields, "ClusterId"),
                Fields.text(fields, "GossipVersion"),
                Fields.text(fields, "Id"),
                Fields.number(fields, "GenNumber"),
                Fields.time(fields, "LastUpdateTs"));
    }
}

package io.gossip.memberlist.gob;

import io.gossip.memberlist.wire.Bytes;
import java.time.Instant;
import java.util.Map;

/**
 * What a node of the Go library tells of itself, as the meta of its membership.
 *
 * @param clusterId nodes of another are not let in
 * @param gossipVersion likewise
 * @param id of the node
 * @param generation its life
 * @param lastUpdate when it was made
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

    /** @return what a node tells, or null when it is none of the Go library */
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

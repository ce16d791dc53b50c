package io.gossip.cli.query;

import io.gossip.KeyUse;
import io.gossip.NodeId;
import io.gossip.cli.control.FieldReader;
import io.gossip.cli.control.FieldWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The usage of one encryption key, as the control socket carries it. It does not contain the secret.
 *
 * @param id the formatted key id
 * @param endsInNs the remaining grace period, or {@link #NEVER} while the key is listed
 * @param idleNs the time since a packet was received with the key, or {@link #NEVER}
 * @param members the number of members that are up
 * @param holders the members known to have the key
 * @param users the members that need the key
 */
public record KeyRow(String id, long endsInNs, long idleNs, int members, List<NodeId> holders, List<NodeId> users) {
    /** Marks an absent duration. */
    public static final long NEVER = -1;

    /** Creates the row from the current usage. */
    public static KeyRow of(final KeyUse use, final int members) {
        return new KeyRow(
                use.id(),
                use.endsIn().map(Duration::toNanos).orElse(NEVER),
                use.idle().map(Duration::toNanos).orElse(NEVER),
                members,
                List.copyOf(use.holders()),
                List.copyOf(use.users()));
    }

    /** Returns whether the key file lists the key. */
    public boolean isListed() {
        return endsInNs == NEVER;
    }

    /** Encodes the row. */
    public FieldWriter toFields() {
        final FieldWriter fields =
                new FieldWriter().text(id).int64(endsInNs).int64(idleNs).int64(members);
        put(fields, holders);
        put(fields, users);
        return fields;
    }

    private static void put(final FieldWriter fields, final Collection<NodeId> nodes) {
        fields.int64(nodes.size());
        nodes.forEach(node -> fields.text(node.value()));
    }

    /** Decodes the result of {@link #toFields}. */
    public static KeyRow fromFields(final FieldReader fields) {
        return new KeyRow(fields.text(), fields.int64(), fields.int64(), fields.count(), nodes(fields), nodes(fields));
    }

    private static List<NodeId> nodes(final FieldReader fields) {
        final int count = fields.count();
        final List<NodeId> nodes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            // Throws if the count exceeds the fields that are present.
            nodes.add(NodeId.of(fields.text()));
        }
        return nodes;
    }
}

package io.gossip.cli.query;

import io.gossip.NodeId;
import io.gossip.cli.control.FieldReader;
import io.gossip.cli.control.FieldWriter;
import java.util.Optional;

/**
 * A change of one node's key, as the control socket carries it.
 *
 * @param node the owner of the key
 * @param key the whole name of the key
 * @param value the new value, not copied; empty if the entry is gone
 */
public record ChangeRow(NodeId node, String key, Optional<byte[]> value) {
    /** Encodes the row. */
    public FieldWriter toFields() {
        return new FieldWriter()
                .text(node.value())
                .text(key)
                .flag(value.isPresent())
                .bytes(value.orElse(new byte[0]));
    }

    /** Decodes the result of {@link #toFields}. */
    public static ChangeRow fromFields(final FieldReader fields) {
        final NodeId node = NodeId.of(fields.text());
        final String key = fields.text();
        final boolean isPresent = fields.flag();
        return new ChangeRow(node, key, Optional.of(fields.bytes()).filter(value -> isPresent));
    }
}

package io.gossip.cli.query;

import io.gossip.cli.control.FieldReader;
import io.gossip.cli.control.FieldWriter;

/**
 * One key and value of a node, as the control socket carries it.
 *
 * @param key the key
 * @param value the owner and the value, truncated to the requested length
 */
public record EntryRow(String key, ValueRow value) {
    /** {@return the row as fields} */
    public FieldWriter toFields() {
        return new FieldWriter().text(key).all(value.toFields());
    }

    /** {@return the inverse of {@link #toFields}} */
    public static EntryRow fromFields(final FieldReader fields) {
        return new EntryRow(fields.text(), ValueRow.fromFields(fields));
    }
}

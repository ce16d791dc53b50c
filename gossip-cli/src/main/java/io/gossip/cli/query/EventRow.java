package io.gossip.cli.query;

import io.gossip.NodeId;
import io.gossip.cli.control.FieldReader;
import io.gossip.cli.control.FieldWriter;
import java.util.Optional;

/**
 * An event or a gap in a member's events, as the control socket carries it.
 *
 * @param from the publisher
 * @param topic the topic, or empty for a gap
 * @param number the sequence number, or 0 for a direct message; for a gap, the maximum number of missed events, or 0 if unknown
 * @param value the payload, not copied; empty for a gap
 */
public record EventRow(NodeId from, String topic, long number, Optional<byte[]> value) {
    /** Returns the row for a gap. */
    public static EventRow missed(final NodeId from, final long atMost) {
        return new EventRow(from, "", atMost, Optional.empty());
    }

    /** Encodes the row. */
    public FieldWriter toFields() {
        return new FieldWriter().text(from.value()).text(topic).int64(number).bytes(value.orElse(new byte[0]));
    }

    /** Decodes the result of {@link #toFields}. */
    public static EventRow fromFields(final FieldReader fields) {
        final NodeId from = NodeId.of(fields.text());
        final String topic = fields.text();
        final long number = fields.int64();
        return new EventRow(from, topic, number, Optional.of(fields.bytes()).filter(value -> !topic.isEmpty()));
    }
}

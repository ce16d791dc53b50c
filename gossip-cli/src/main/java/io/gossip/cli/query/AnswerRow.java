package io.gossip.cli.query;

import io.gossip.NodeId;
import io.gossip.cli.control.FieldReader;
import io.gossip.cli.control.FieldWriter;
import java.util.Optional;

/**
 * One member's result of a query, as the control socket carries it.
 *
 * @param node the member
 * @param value the response, not copied; empty on failure
 * @param reason the name of a {@link io.gossip.NoAnswer}; empty on success, or if the query could not be sent
 * @param mayHaveRun whether the member may have processed the query
 * @param fact a description of the failure; empty on success
 */
public record AnswerRow(NodeId node, Optional<byte[]> value, String reason, boolean mayHaveRun, String fact) {
    /** Returns the row for a response. */
    public static AnswerRow answer(final NodeId node, final byte[] value) {
        return new AnswerRow(node, Optional.of(value), "", true, "");
    }

    /** Encodes the row. */
    public FieldWriter toFields() {
        return new FieldWriter()
                .text(node.value())
                .flag(value.isPresent())
                .bytes(value.orElse(new byte[0]))
                .text(reason)
                .flag(mayHaveRun)
                .text(fact);
    }

    /** Decodes the result of {@link #toFields}. */
    public static AnswerRow fromFields(final FieldReader fields) {
        final NodeId node = NodeId.of(fields.text());
        final boolean hasValue = fields.flag();
        final byte[] value = fields.bytes();
        return new AnswerRow(
                node, hasValue ? Optional.of(value) : Optional.empty(), fields.text(), fields.flag(), fields.text());
    }
}

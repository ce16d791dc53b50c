package io.gossip.core.wire;

import io.gossip.NodeCounter;

/** What became of one message of a packet. */
enum MessageOutcome {
    /** The handler has had it. */
    DISPATCHED(NodeCounter.MESSAGES_DISPATCHED),
    /** Skipped: no such template in this schema. */
    UNKNOWN_TEMPLATE(NodeCounter.MESSAGES_UNKNOWN_TEMPLATE),
    /** Skipped: of another schema. */
    FOREIGN_SCHEMA(NodeCounter.MESSAGES_FOREIGN_SCHEMA),
    /** Skipped: well-formed, but a code in it means nothing here. */
    UNKNOWN_CODE(NodeCounter.MESSAGES_UNKNOWN_CODE),
    /** It breaks the format; nothing behind it can be trusted. */
    MALFORMED(NodeCounter.MESSAGES_MALFORMED);

    /** Under which it is counted. */
    final NodeCounter counter;

    MessageOutcome(final NodeCounter counter) {
        this.counter = counter;
    }
}

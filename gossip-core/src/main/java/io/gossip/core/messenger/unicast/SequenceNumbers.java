package io.gossip.core.messenger.unicast;

import io.gossip.store.SelfWriter;

/** Numbers this node's direct messages and queries. Survives a stop and start. Protocol thread only. */
final class SequenceNumbers {
    /** The high bits hold the generation's counter, so that the numbers also rise from one process to the next. */
    private static final int COUNTER_SHIFT = 15;

    private static final long MAX_COUNTER = 1L << 47;

    private final SelfWriter record;
    private long last;

    SequenceNumbers(final SelfWriter record) {
        this.record = record;
    }

    long next() {
        last = Math.max(last + 1, Math.min(MAX_COUNTER, record.generation().counter()) << COUNTER_SHIFT);
        return last;
    }
}

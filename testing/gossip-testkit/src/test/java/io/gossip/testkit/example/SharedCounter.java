package io.gossip.testkit.example;

import io.gossip.Gossiper;
import io.gossip.KeyPrefix;
import java.time.Duration;

/** A grow-only counter. Each process continues the count in its slot, and the total is the sum of all slots. Thread-safe. */
final class SharedCounter {

    private final MergedMap<Long> slots;
    private final String slot;

    /** No other running process may use the {@code slot}, and a successor reuses it. A pod's ordinal is suitable. */
    SharedCounter(final Gossiper node, final String name, final int slot) {

        // The length keeps the slots of "orders/eu" out of the total of "orders".
        this.slots = new MergedMap<>(node, KeyPrefix.int64("counter/" + name.length() + "/" + name + "/"), Math::max);
        this.slot = Integer.toString(slot);
    }

    /** Requires the predecessor's count, from {@code awaitRecords} or from the node's durable directory. */
    void increment() {
        slots.update(slot, count -> count.orElse(0L) + 1);
    }

    long total() {
        return slots.getAll().values().stream().mapToLong(Long::longValue).sum();
    }

    /** See {@link MergedMap#handOver}. */
    boolean handOver(final Duration timeout) {
        return slots.handOver(timeout);
    }
}

package io.gossip.testkit.example;

import io.gossip.Gossiper;
import io.gossip.KeyPrefix;
import java.time.Duration;
import java.util.UUID;

/** A grow-only counter. Each process counts in a slot of its own, and the total is the sum of all slots. Thread-safe. */
final class SharedCounter {
    private final MergedMap<Long> slots;
    private final String slot;

    /** The {@code process} must be new at each start, for example {@link UUID#randomUUID}. */
    SharedCounter(final Gossiper node, final String name, final UUID process) {
        // The length keeps the slots of "orders/eu" out of the total of "orders".
        this.slots = new MergedMap<>(node, KeyPrefix.int64("counter/" + name.length() + "/" + name + "/"), Math::max);
        this.slot = process.toString();
    }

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

package io.gossip.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gossip.Generation;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keys that are due together expire in bounded steps, which never divide a batch. */
final class MassExpiryTest {
    private static final int KEYS = 40 * 1_024;
    private static final Duration TTL = Duration.ofSeconds(1);

    private final SelfWriter self = OwnerStore.create(
                    NodeId.of("self"),
                    new Generation(1, 1),
                    KeyedHash.of("expiry", "1"),
                    StoreLimits.defaults().withMaxKeysPerOwner(KEYS),
                    1)
            .self();

    private static StoreKey<Long> key(final int number) {
        return StoreKey.int64("user/" + number);
    }

    private void putSingly(final int from, final int to) {
        for (int i = from; i < to; i++) {
            self.put(key(i), 1L, TTL);
        }
    }

    /** Returns the number of keys that each step deletes. */
    private List<Long> stepsAt(final long nowNs) {
        final List<Long> steps = new ArrayList<>();
        for (long leftNs = 0; leftNs == 0 && steps.size() < 1_000; ) {
            final long before = self.version();
            leftNs = self.expireSome(nowNs);
            steps.add(self.version() - before);
        }
        return steps;
    }

    @Test
    @Tag("long")
    void shouldStartAndDeleteSingleKeysInSteps() {
        putSingly(0, KEYS);
        assertTrue(stepsAt(0).size() > 1);
        assertEquals(1, self.expireSome(TTL.toNanos() - 1));
        assertEquals(Collections.nCopies(40, 1_024L), stepsAt(TTL.toNanos()));
    }

    @Test
    void shouldDeleteAllKeysAtOnceWithLittleHeapWhenTheCallIsUnbounded() {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        putSingly(0, KEYS);
        assertEquals(TTL.toNanos(), self.expire(0));
        final long before = threads.getCurrentThreadAllocatedBytes();
        assertEquals(Long.MAX_VALUE, self.expire(TTL.toNanos()));
        final long bytes = threads.getCurrentThreadAllocatedBytes() - before;
        assertEquals(2 * KEYS, self.version());
        assertTrue(bytes < 300L * KEYS, "bytes=" + bytes);
    }

    @Test
    @Tag("long")
    void shouldExpireEachBatchAsAWholeWhenTimePassesAndTheGenerationChanges() {
        for (int i = 0; i < 8; i++) {
            final int first = i;
            self.batch(batch -> {
                for (int number = first; number < KEYS; number += 8) {
                    batch.put(key(number), 1L, TTL);
                }
            });
        }
        self.relive(new Generation(2, 1));
        for (int nowNs = 0; nowNs < 100; nowNs++) {
            self.expireSome(nowNs);
        }
        assertEquals(Collections.nCopies(8, KEYS / 8L), stepsAt(2 * TTL.toNanos()));
    }

    @Test
    @Tag("long")
    void shouldExpireRestoredKeysAsAWholeWhenTheirTimesAreEqual() {
        for (int i = 0; i < KEYS; i++) {
            self.put(key(i), 1L);
        }
        for (int i = 0; i < KEYS; i++) {
            self.limitTime(key(i), 1_000 + i % 4);
        }
        assertEquals(1_000, self.expireSome(0));
        assertEquals(Collections.nCopies(4, KEYS / 4L), stepsAt(2_000));
    }

    @Test
    void shouldKeepUpWhenThousandsOfKeysAreWrittenBetweenTwoSteps() {
        for (int step = 0; step < 5; step++) {
            putSingly(5_000 * step, 5_000 * (step + 1));
            assertEquals(TTL.toNanos(), self.expireSome(step * TTL.toNanos()));
        }
        assertEquals(25_000 + 20_000, self.version());
    }
}

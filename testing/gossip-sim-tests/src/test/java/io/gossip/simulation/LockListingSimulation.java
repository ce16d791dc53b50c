package io.gossip.simulation;

import static io.gossip.simulation.LeaseCluster.HOUR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeId;
import io.gossip.duties.FencedLock;
import io.gossip.duties.LockAttempt;
import io.gossip.spi.duty.DutyRecord;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A member with many leases removes released locks from its record in steps, because each change sends the whole record to all members. */
class LockListingSimulation {
    private static final NodeId HOLDER = NodeId.of("n3");
    private static final Duration STEP = Duration.ofMillis(200);
    private static final Duration NETWORK_DELAY = Duration.ofMillis(10);
    private static final int FEW_LEASES = 32;

    private final LeaseCluster lab = new LeaseCluster(4, 1);
    private final Queue<FencedLock> held = new ArrayDeque<>();

    private void holdUntilListed(final int count) {
        for (int i = 0; i < count; i++) {
            held.add(lab.acquire(lab.duties("n3").lock("order" + i, HOUR)));
        }
        lab.run(2);
        assertEquals(count, listedCount());
    }

    private int listedCount() {
        return lab.cluster
                .node("n0")
                .store()
                .value(HOLDER, DutyRecord.KEY)
                .orElseThrow()
                .held()
                .size();
    }

    @Test
    void shouldWriteItsRecordOnceInEachStepWhenItReleasesManyLocks() {
        holdUntilListed(100);
        final AtomicInteger writes = new AtomicInteger();
        lab.cluster.node("n0").gossiper().watch(DutyRecord.KEY, records -> writes.incrementAndGet());
        lab.cluster.run(NETWORK_DELAY);
        writes.set(0);
        for (int i = 0; i < 50; i++) {
            held.remove().close();
            lab.cluster.run(STEP.dividedBy(10));
        }
        lab.cluster.run(STEP);
        assertTrue(writes.get() <= 6, () -> "writes=" + writes);
    }

    @Test
    void shouldUnlistEachOfManyLocksWithinAStep() {
        holdUntilListed(FEW_LEASES + 10);
        for (int i = 0; i < 5; i++) {
            final FencedLock lock = held.remove();
            lock.close();
            lab.cluster.run(STEP.plus(NETWORK_DELAY));
            assertEquals(Optional.empty(), lab.duties("n0").holder(lock.duty()));
        }
    }

    @Test
    void shouldNotNameItselfAsTheHolderWhenItHasUnlockedOneOfManyLocks() {
        holdUntilListed(FEW_LEASES + 10);
        final FencedLock lock = held.remove();
        assertTrue(lock.unlock());
        assertEquals(Optional.empty(), lab.duties("n3").holder(lock.duty()));
        assertEquals(Optional.of(HOLDER), lab.duties("n3").holder(held.element().duty()));

        lab.acquire(lab.duties("n3").lock(lock.duty(), HOUR));
        lab.run(2);
        assertEquals(Optional.of(HOLDER), lab.duties("n3").holder(lock.duty()));
    }

    @Test
    void shouldUnlistAtOnceWhenFewLeasesRemain() {
        holdUntilListed(FEW_LEASES + 1);
        while (!held.isEmpty()) {
            held.remove().close();
            lab.cluster.run(NETWORK_DELAY);
            assertEquals(held.size(), listedCount());
        }
    }

    @Test
    void shouldUnlistAtOnceWhenTheRemainingLocksAreReleasedBeforeTheyAreListed() {
        holdUntilListed(1);
        for (int i = 0; i < FEW_LEASES + 10; i++) {
            held.add(lab.acquire(lab.duties("n3").lock("brief" + i, HOUR)));
        }
        held.remove().close();
        lab.cluster.run(NETWORK_DELAY);
        held.forEach(FencedLock::close);
        lab.cluster.run(NETWORK_DELAY);
        assertEquals(0, listedCount());
    }

    @Test
    void shouldGrantAReleasedLockToItsWaiterWithoutWaitingForTheRecord() {
        holdUntilListed(FEW_LEASES + 10);
        for (int i = 0; i < 5; i++) {
            final FencedLock lock = held.remove();
            final CompletableFuture<LockAttempt> waiter =
                    lab.duties("n0").lock(lock.duty(), HOUR).acquireAsync(HOUR);
            lab.cluster.run(STEP.dividedBy(4));
            lock.close();
            lab.cluster.await("the grant", waiter::isDone, NETWORK_DELAY);
            assertTrue(waiter.join().lock().isPresent());
        }
    }
}

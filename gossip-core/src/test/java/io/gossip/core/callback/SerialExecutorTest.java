package io.gossip.core.callback;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SerialExecutorTest {
    private final Queue<Runnable> submitted = new ArrayDeque<>();
    private boolean isFull;
    private int calls;

    private void submit(final Runnable task) {
        if (isFull) {
            throw new RejectedExecutionException("full");
        }
        submitted.add(task);
    }

    @Test
    void shouldSubmitOnceForManySignalsAndIgnoreADuplicate() {
        final SerialExecutor serial = new SerialExecutor(this::submit, () -> ++calls < 3);
        serial.signal();
        serial.signal();
        assertEquals(1, submitted.size());
        serial.resubmit();
        submitted.remove().run();
        submitted.remove().run();
        assertEquals(3, calls);
    }

    @Test
    void shouldResumeAtTheNextSignalWhenRejected() {
        final SerialExecutor serial = new SerialExecutor(this::submit, () -> ++calls < 1);
        isFull = true;
        serial.signal();
        isFull = false;
        serial.signal();
        submitted.remove().run();
        assertEquals(1, calls);
    }

    @Test
    void shouldGoToTheEndOfTheQueueWhenTheTurnIsOver() {
        final SerialExecutor serial = new SerialExecutor(this::submit, () -> ++calls < 1_500);
        serial.signal();
        submitted.remove().run();
        assertEquals(SerialExecutor.MAX_CALLS_PER_TURN, calls);
        serial.signal();
        submitted.remove().run();
        assertEquals(1_500, calls);
        assertEquals(0, submitted.size());
    }

    @Test
    void shouldDrainInlineWithoutRecursionOnADirectExecutor() {
        final int total = 20_000 * SerialExecutor.MAX_CALLS_PER_TURN;
        new SerialExecutor(Runnable::run, () -> ++calls < total).signal();
        assertEquals(total, calls);
    }

    @Test
    void shouldKeepTheThreadWhenTheExecutorRejectsTheNextTurn() {
        new SerialExecutor(this::submit, () -> ++calls < 5_000).signal();
        isFull = true;
        submitted.remove().run();
        assertEquals(5_000, calls);
    }

    @Test
    void shouldNeitherOverlapCallsNorStallWhenTurnsMoveBetweenThreads() throws InterruptedException {
        final ExecutorService pool = Executors.newFixedThreadPool(3);
        final int total = 2_000 * SerialExecutor.MAX_CALLS_PER_TURN;
        final AtomicInteger checked = new AtomicInteger();
        final Semaphore done = new Semaphore(0);
        try {
            new SerialExecutor(pool, () -> {
                        final boolean isInOrder = ++calls == checked.incrementAndGet();
                        if (isInOrder && calls == total) {
                            done.release();
                        }
                        return isInOrder && calls < total;
                    })
                    .signal();
            assertTrue(done.tryAcquire(1, TimeUnit.MINUTES));
        } finally {
            pool.shutdown();
        }
    }

    @Test
    void shouldNeitherOverlapCallsNorLoseASignalOnAPool() throws InterruptedException {
        final ExecutorService pool = Executors.newFixedThreadPool(3);
        final Queue<Integer> items = new ConcurrentLinkedQueue<>();
        final AtomicInteger active = new AtomicInteger();
        final Semaphore done = new Semaphore(0);
        final SerialExecutor serial = new SerialExecutor(pool, () -> {
            final boolean isAlone = active.incrementAndGet() == 1;
            while (items.poll() != null && isAlone) {
                done.release();
            }
            for (int spin = 0; spin < 100; spin++) {
                Thread.onSpinWait(); // lets a signal arrive after the last poll
            }
            active.decrementAndGet();
            return false;
        });
        try {
            for (int i = 0; i < 500; i++) {
                items.add(i);
                serial.signal();
                assertTrue(done.tryAcquire(1, TimeUnit.MINUTES), "item " + i);
            }
        } finally {
            pool.shutdown();
        }
    }
}

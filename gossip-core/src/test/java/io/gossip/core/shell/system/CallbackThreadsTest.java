package io.gossip.core.shell.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import org.junit.jupiter.api.Test;

/** A future that is handed over completes, whatever the threads are like. */
class CallbackThreadsTest {
    private static final int MAX_COLLECTIONS = 100;
    private static final List<ThreadFactory> BAD = List.of(
            task -> {
                throw new IllegalStateException("a bug of the factory's");
            },
            task -> {
                throw new OutOfMemoryError("unable to create native thread");
            },
            task -> null);

    @Test
    void shouldCompleteWhereTheSourceIsWhenThereIsNoThread() {
        for (final ThreadFactory bad : BAD) {
            final CallbackThreads threads = new CallbackThreads(bad);
            final CompletableFuture<String> source = new CompletableFuture<>();
            final CompletableFuture<String> copy = threads.handOver(source);
            source.complete("answer");
            assertEquals("answer", copy.getNow("open"));
            final CompletableFuture<String> failing = new CompletableFuture<>();
            final CompletableFuture<String> failed = threads.handOver(failing);
            failing.completeExceptionally(new IllegalArgumentException("the cause"));
            assertTrue(failed.isCompletedExceptionally());
            threads.close();
        }
    }

    /** Threads come and go for as long as a node runs. Each of these ends with its task, which throws. */
    @Test
    void shouldForgetThreadsThatHaveEnded() throws InterruptedException {
        final CallbackThreads threads = new CallbackThreads(task -> {
            final Thread thread = new Thread(task);
            thread.setUncaughtExceptionHandler((ended, thrown) -> {});
            return thread;
        });
        final WeakReference<Thread> first = endAThread(threads);
        endAThread(threads);
        for (int i = 0; i < MAX_COLLECTIONS && !first.refersTo(null); i++) {
            System.gc();
        }
        assertTrue(first.refersTo(null), "still held by the pool");
        threads.close();
    }

    private static WeakReference<Thread> endAThread(final CallbackThreads threads) throws InterruptedException {
        final CompletableFuture<Thread> running = new CompletableFuture<>();
        threads.execute(() -> {
            running.complete(Thread.currentThread());
            throw new IllegalStateException("a bug of the user's");
        });
        running.join().join();
        return new WeakReference<>(running.join());
    }

    /** Application servers report threads that are left when an application has ended. */
    @Test
    void shouldLeaveNoIdleThreadWhenClosed() throws InterruptedException {
        final List<Thread> made = new CopyOnWriteArrayList<>();
        final CallbackThreads threads = new CallbackThreads(task -> {
            final Thread thread = new Thread(task);
            made.add(thread);
            return thread;
        });
        for (int i = 0; i < 8; i++) {
            threads.execute(() -> {});
        }
        for (final Thread thread : made) {
            while (thread.getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait(); // until it is idle
            }
        }
        threads.close();
        assertEquals(List.of(), made.stream().filter(Thread::isAlive).toList());
    }
}

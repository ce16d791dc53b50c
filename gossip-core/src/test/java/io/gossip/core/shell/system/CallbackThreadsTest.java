package io.gossip.core.shell.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.callback.ListenerKind;
import io.gossip.core.callback.ListenerScheduler;
import io.gossip.core.callback.SerialSubscription;
import io.gossip.core.counters.NodeCounters;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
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

    private final List<Thread> made = new CopyOnWriteArrayList<>();
    private final List<Thread> creators = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> release = new CompletableFuture<>();
    private volatile boolean isRunning;

    /** Returns the threads of a node that has one subscription. */
    private CallbackThreads open(final ThreadFactory factory) {
        final ListenerScheduler listeners = new ListenerScheduler(new NodeCounters());
        final CallbackThreads threads = new CallbackThreads(factory, () -> isRunning, listeners, Optional.empty());
        subscribe(listeners);
        return threads;
    }

    private static void subscribe(final ListenerScheduler listeners) {
        new SerialSubscription(listeners, ListenerKind.STORE) {
            @Override
            protected boolean deliverNext() {
                return false;
            }

            @Override
            protected void onClose() {}

            @Override
            public long droppedCount() {
                return 0;
            }
        }.open();
    }

    private CallbackThreads start(final ThreadFactory factory) {
        final CallbackThreads threads = open(factory);
        isRunning = true;
        threads.onStart();
        return threads;
    }

    private Thread newThread(final Runnable task) {
        final Thread thread = new Thread(task);
        thread.setDaemon(true);
        creators.add(Thread.currentThread());
        made.add(thread);
        return thread;
    }

    /** Submits tasks that block until the release, and returns a latch that counts their starts. */
    private CountDownLatch block(final CallbackThreads threads, final int count) {
        final CountDownLatch started = new CountDownLatch(count);
        for (int i = 0; i < count; i++) {
            threads.execute(() -> {
                started.countDown();
                release.join();
            });
        }
        return started;
    }

    @Test
    void shouldCompleteWhereTheSourceIsWhenThereIsNoThread() {
        for (final ThreadFactory bad : BAD) {
            for (final CallbackThreads threads : List.of(open(bad), start(bad))) {
                final CompletableFuture<String> source = new CompletableFuture<>();
                final CompletableFuture<String> copy = threads.handOver(source);
                source.complete("answer");
                assertEquals("answer", copy.getNow("open"));
                final CompletableFuture<String> failing = new CompletableFuture<>();
                final CompletableFuture<String> failed = threads.handOver(failing);
                failing.completeExceptionally(new IllegalArgumentException("the cause"));
                assertTrue(failed.isCompletedExceptionally());
                threads.close();
                isRunning = false;
            }
        }
    }

    /** Each of these threads ends with its task, which throws. */
    @Test
    void shouldForgetThreadsThatHaveEnded() throws InterruptedException {
        final CallbackThreads threads = open(task -> {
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
        final CallbackThreads threads = start(this::newThread);
        block(threads, 8).await();
        release.complete(null);
        for (final Thread thread : made) {
            while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait(); // until it is idle
            }
        }
        threads.close();
        assertEquals(List.of(), made.stream().filter(Thread::isAlive).toList());
        assertThrows(RejectedExecutionException.class, () -> threads.execute(() -> {}));
    }

    @Test
    void shouldGiveEachBlockedTaskAThreadThatTheCallerDoesNotStart() throws InterruptedException {
        final CallbackThreads threads = start(this::newThread);
        block(threads, 100).await();
        assertEquals(101, made.size());
        assertEquals(List.of(made.get(0)), creators.stream().skip(1).distinct().toList());
        release.complete(null);
        threads.close();
    }

    @Test
    void shouldLaunchTheStarterOnlyWhenARunningNodeGetsASubscription() {
        final ListenerScheduler listeners = new ListenerScheduler(new NodeCounters());
        final CallbackThreads threads = new CallbackThreads(this::newThread, () -> true, listeners, Optional.empty());
        threads.onStart();
        assertEquals(List.of(), made);
        subscribe(listeners);
        subscribe(listeners);
        assertEquals(List.of(Thread.currentThread()), creators);
        threads.close();
    }

    @Test
    void shouldEndTheStarterAtAStopAndStillGrowAfterwards() throws InterruptedException {
        final CallbackThreads threads = start(this::newThread);
        isRunning = false;
        threads.onStop();
        made.get(0).join();
        block(threads, 20).await();
        release.complete(null);
        threads.close();
    }

    @Test
    void shouldRunQueuedTasksAfterTheClose() throws InterruptedException {
        final CallbackThreads threads = start(this::newThread);
        final CountDownLatch started = block(threads, 40);
        threads.close();
        started.await();
        release.complete(null);
        for (final Thread thread : made) {
            thread.join();
        }
    }

    @Test
    void shouldRunATaskOnTheStarterWhenTheFactoryHasNoSecondThread() {
        final CallbackThreads threads = start(task -> made.isEmpty() ? newThread(task) : null);
        final CompletableFuture<Thread> running = new CompletableFuture<>();
        threads.execute(() -> running.complete(Thread.currentThread()));
        assertEquals(made.get(0), running.join());
        threads.close();
    }

    @Test
    void shouldCompleteAQueuedFutureBeforeTheStarterRunsATaskThatWaitsForIt() {
        final CallbackThreads threads = start(task -> {
            if (made.isEmpty()) {
                return newThread(task);
            }
            release.join();
            return null;
        });
        final CompletableFuture<String> source = new CompletableFuture<>();
        final CompletableFuture<String> copy = threads.handOver(source);
        final CompletableFuture<String> waited = CompletableFuture.supplyAsync(copy::join, threads);
        source.complete("answer");
        release.complete(null);
        assertEquals("answer", waited.join());
        threads.close();
    }

    @Test
    void shouldRunEachTaskOnceWhileTheNodeStartsAndStops() throws InterruptedException {
        final CallbackThreads threads = open(this::newThread);
        final AtomicInteger runs = new AtomicInteger();
        final List<Thread> submitters = IntStream.range(0, 3)
                .mapToObj(index -> new Thread(() -> {
                    for (int i = 0; i < 300; i++) {
                        CompletableFuture.runAsync(runs::incrementAndGet, threads)
                                .join();
                    }
                }))
                .toList();
        submitters.forEach(Thread::start);
        while (submitters.stream().anyMatch(Thread::isAlive)) {
            isRunning = true;
            threads.onStart();
            isRunning = false;
            threads.onStop();
        }
        assertEquals(900, runs.get());
        threads.close();
        assertFalse(made.isEmpty());
    }
}

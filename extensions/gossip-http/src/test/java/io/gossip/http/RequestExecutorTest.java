package io.gossip.http;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.spi.ModuleSupport;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RequestExecutorTest {
    private static void waitForEver(final CompletableFuture<Void> end) {
        try {
            new CountDownLatch(1).await();
        } catch (final InterruptedException e) {
            // As the server leaves it: a channel that is closed by an interrupt keeps the mark.
            Thread.currentThread().interrupt();
            end.complete(null);
        }
    }

    @Test
    void shouldEndWhatTakesTooLongAndLeaveTheNextOneAlone() {
        try (RequestExecutor threads =
                new RequestExecutor(ModuleSupport.NONE.daemonThreads("test"), 1, Duration.ofMillis(20))) {
            final CompletableFuture<Void> end = new CompletableFuture<>();
            threads.execute(() -> waitForEver(end));
            end.join();
            assertFalse(
                    CompletableFuture.supplyAsync(() -> Thread.currentThread().isInterrupted(), threads)
                            .join());
        }
    }

    @Test
    void shouldEndTheOldestForTheNextOne() {
        try (RequestExecutor threads =
                new RequestExecutor(ModuleSupport.NONE.daemonThreads("test"), 2, Duration.ofMinutes(1))) {
            final List<CompletableFuture<Void>> ends =
                    Stream.generate(CompletableFuture<Void>::new).limit(3).toList();
            for (final CompletableFuture<Void> end : ends) {
                final CountDownLatch begun = new CountDownLatch(1);
                threads.execute(() -> {
                    begun.countDown();
                    waitForEver(end);
                });
                assertDoesNotThrow(() -> begun.await());
            }
            ends.get(0).join();
            assertFalse(ends.get(1).isDone());
            assertFalse(ends.get(2).isDone());
        }
    }

    /** The server closes the connection then. */
    @Test
    void shouldRefuseMoreWhereNoneCanBeEnded() {
        final AtomicBoolean isOver = new AtomicBoolean();
        try (RequestExecutor threads =
                new RequestExecutor(ModuleSupport.NONE.daemonThreads("test"), 1, Duration.ofMinutes(1))) {
            assertThrows(RejectedExecutionException.class, () -> {
                for (int i = 0; i < 100; i++) {
                    threads.execute(() -> {
                        while (!isOver.get()) {
                            LockSupport.parkNanos(1_000_000);
                        }
                    });
                }
            });
        } finally {
            isOver.set(true);
        }
    }
}

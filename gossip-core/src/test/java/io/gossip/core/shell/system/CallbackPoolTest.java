package io.gossip.core.shell.system;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.callback.ListenerKind;
import io.gossip.core.callback.ListenerScheduler;
import io.gossip.core.counters.NodeCounters;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CallbackPoolTest {
    /** Each burst meets the idle threads of the one before, and needs one more. No task ends before all have started. */
    @ParameterizedTest
    @ValueSource(ints = {2, 4, 8, 16})
    void shouldStartAllFuturesOfABurstAlthoughTheyBlockAndThePoolCloses(final int bursts) throws InterruptedException {
        final ThreadStarter starter =
                new ThreadStarter(Thread::new, () -> true, new ListenerScheduler(new NodeCounters()));
        final CallbackPool pool = starter.pool(ListenerKind.FUTURE);
        for (int size = 1; size <= bursts; size++) {
            final CountDownLatch started = new CountDownLatch(size);
            final CompletableFuture<Void> release = new CompletableFuture<>();
            for (int i = 0; i < size; i++) {
                pool.execute(() -> {
                    started.countDown();
                    release.join();
                });
            }
            if (size == bursts) {
                starter.close();
            }
            final boolean haveStarted = started.await(1, TimeUnit.MINUTES);
            release.complete(null);
            assertTrue(haveStarted, "size=" + size);
            while (size < bursts && idleCount(starter, pool) == 0) {
                Thread.onSpinWait();
            }
        }
    }

    private static int idleCount(final ThreadStarter starter, final CallbackPool pool) {
        synchronized (starter.lock) {
            return pool.idleThreads().size();
        }
    }
}

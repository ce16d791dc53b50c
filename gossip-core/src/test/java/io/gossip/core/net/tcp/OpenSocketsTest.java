package io.gossip.core.net.tcp;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.channels.SelectionKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class OpenSocketsTest {
    private static final long HOUR_MS = 3_600_000;

    private final List<SelectionKey> ready = new ArrayList<>();
    private OpenSockets sockets;

    @BeforeEach
    void open() throws IOException {
        sockets = OpenSockets.create(event -> {});
    }

    @AfterEach
    void close() {
        sockets.close();
    }

    @Test
    void shouldKeepItsPipeOpenWhenAnInterruptedThreadWakesIt() throws IOException {
        Thread.currentThread().interrupt();
        sockets.wakeup();
        assertTrue(Thread.interrupted());
        assertEquals(1, sockets.selector().selectNow(key -> {}));
        sockets.select(ready, HOUR_MS);
        assertEquals(List.of(), ready);
        assertEquals(0, sockets.selector().selectNow(key -> {}));
    }

    @Test
    void shouldNeverBlockTheSelectingThreadOnAThreadThatWakesIt() throws IOException, InterruptedException {
        final AtomicInteger wakeups = new AtomicInteger();
        final Thread waker = new Thread(() -> {
            while (!sockets.isClosed()) {
                sockets.wakeup();
                wakeups.incrementAndGet();
            }
        });
        waker.start();
        await().atMost(Duration.ofMinutes(1)).until(() -> wakeups.get() > 0);
        select(20); // loading classes takes monitors
        final long before = blockedCount();
        select(300);
        assertEquals(before, blockedCount());
        sockets.close();
        waker.join();
    }

    private void select(final int times) throws IOException {
        for (int i = 0; i < times; i++) {
            sockets.select(ready, HOUR_MS);
        }
    }

    private static long blockedCount() {
        return ManagementFactory.getThreadMXBean()
                .getThreadInfo(Thread.currentThread().threadId())
                .getBlockedCount();
    }
}

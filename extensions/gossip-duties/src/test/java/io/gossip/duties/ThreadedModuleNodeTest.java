package io.gossip.duties;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ThreadedModuleNodeTest {
    /** As the JVM does it where a process may have no more threads. */
    @Test
    void shouldCallTheUsersCodeAsSoonAsThereIsAThreadForIt() throws InterruptedException {
        final AtomicInteger asked = new AtomicInteger();
        final CountDownLatch called = new CountDownLatch(1);
        try (Gossiper node = Gossiper.builder().nodeId("a").build();
                ThreadedModuleNode threads = new ThreadedModuleNode(node, task -> {
                    if (asked.incrementAndGet() < 3) {
                        throw new OutOfMemoryError("unable to create native thread");
                    }
                    return new Thread(task);
                })) {
            threads.runAside(called::countDown);
            assertTrue(called.await(30, TimeUnit.SECONDS));
        }
    }
}

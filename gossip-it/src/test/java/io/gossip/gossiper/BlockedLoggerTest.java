package io.gossip.gossiper;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.gossip.GossipStore;
import io.gossip.Gossiper;
import io.gossip.StoreKey;
import io.gossip.ValueCodec;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;

/** A read omits a value that its codec rejects, while the logger blocks. */
@Isolated("adds a handler to the shared logger")
@ExtendWith(UdpByDefault.class)
class BlockedLoggerTest {
    private static final Duration LIMIT = ofSeconds(30);

    private final Logger logger = Logger.getLogger("io.gossip");
    private final Level level = logger.getLevel();
    private final CompletableFuture<Void> warned = new CompletableFuture<>();
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final Handler handler = new Handler() {
        @Override
        public void publish(final LogRecord line) {
            if (line.getMessage().startsWith("a value did not decode")) {
                warned.complete(null);
                released.join();
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    @BeforeEach
    void blockTheLogger() {
        logger.setLevel(Level.WARNING);
        logger.addHandler(handler);
    }

    @AfterEach
    void restoreTheLogger() {
        released.complete(null);
        logger.removeHandler(handler);
        logger.setLevel(level);
    }

    @Test
    void shouldNotBlockTheReaderOfANode() {
        try (Gossiper node = Gossiper.node("a").listenerExecutor(Runnable::run).build()) {
            node.start();
            assertReadReturns(node);
            assertTimeoutPreemptively(LIMIT, () -> warned.get());
        }
    }

    @Test
    void shouldNotBlockTheReaderOfAStoreWithoutThreads() {
        assertReadReturns(GossipStore.builder().nodeId("a").build());
    }

    @Test
    void shouldLeaveTheFirstThreadOfAFactoryToTheProtocol() {
        final AtomicInteger threads = new AtomicInteger();
        final ThreadFactory single = task -> threads.getAndIncrement() == 0 ? new Thread(task) : null;
        try (Gossiper node = Gossiper.node("a").threadFactory(single).build()) {
            assertReadReturns(node);
            assertEquals(0, threads.get());
        }
    }

    private static void assertReadReturns(final GossipStore store) {
        final StoreKey<Integer> number = StoreKey.of("key", ValueCodec.text(Object::toString, Integer::valueOf));
        store.updateSelf(StoreKey.utf8("key"), "text");
        assertEquals(Map.of(), assertTimeoutPreemptively(LIMIT, () -> store.values(number)));
    }
}

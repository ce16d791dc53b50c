package io.gossip.core.shell.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Gossiper;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ListenerFailureLogTest {
    private static final String NODE = "failing-listeners";
    private static final StoreKey<Long> KEY = StoreKey.int64("key");

    private final Logger logger = Logger.getLogger("io.gossip");
    private final Level formerLevel = logger.getLevel();
    private final boolean usedParentHandlers = logger.getUseParentHandlers();
    private final List<String> logged = new CopyOnWriteArrayList<>();
    private final Handler handler = new Handler() {
        @Override
        public void publish(final LogRecord line) {
            if (line.getThrown() != null && line.getMessage().endsWith(NODE)) {
                logged.add(line.getThrown().getMessage());
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };
    private long nowNs;

    @BeforeEach
    void capture() {
        logger.setLevel(Level.WARNING);
        logger.setUseParentHandlers(false);
        logger.addHandler(handler);
    }

    @AfterEach
    void restore() {
        logger.removeHandler(handler);
        logger.setUseParentHandlers(usedParentHandlers);
        logger.setLevel(formerLevel);
    }

    @Test
    void shouldLogTheFirstFailureOfEachListenerAndCountAll() {
        try (Gossiper node = Gossiper.node(NODE).listenerExecutor(Runnable::run).build()) {
            for (final String name : List.of("first", "second")) {
                node.watch(KEY, values -> {
                    throw new IllegalStateException(name);
                });
            }
            node.subscribe(event -> {
                throw new AssertionError("third");
            });
            node.updateSelf(KEY, 1L);
            assertEquals(List.of("first", "second", "third"), logged);
            assertEquals(5, node.counters().get("listener failures"));
        }
    }

    @Test
    void shouldLogTwentyFailuresAMinute() {
        final ListenerFailureLog log = new ListenerFailureLog(NodeId.of(NODE), () -> nowNs);
        for (int minute = 1; minute <= 2; minute++) {
            for (int i = 0; i < 60; i++) {
                assertEquals(i < ListenerFailureLog.LINES_PER_MINUTE, log.tryLog(new IllegalStateException("fault")));
                nowNs += TimeUnit.SECONDS.toNanos(1);
            }
            assertEquals(minute * ListenerFailureLog.LINES_PER_MINUTE, logged.size());
        }
    }
}

package io.gossip.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ErrorLogTest {
    private final NodeAddress bind = new NodeAddress("error-log-test", 1);
    private final AeronCounters counters = new AeronCounters();
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final CountDownLatch lastLine = new CountDownLatch(1);
    private final Handler handler = new Handler() {
        @Override
        public void publish(final LogRecord record) {
            if (record.getMessage().contains(bind.host())) {
                lines.add(record.getMessage());
            }
            if (record.getMessage().contains("a minute later")) {
                lastLine.countDown();
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };
    private long nowNs;

    @Test
    void shouldCountEveryErrorAndLogALimitedNumberOfDistinctTexts() throws InterruptedException {
        final Logger logger = Logger.getLogger("io.gossip");
        final Level level = logger.getLevel();
        logger.setLevel(Level.WARNING);
        logger.setUseParentHandlers(false);
        logger.addHandler(handler);
        try {
            final ErrorLog log = new ErrorLog(bind, counters, () -> nowNs);
            for (int i = 0; i < 100; i++) {
                log.onDriverError(new IllegalStateException("no space\nleft " + i / 2));
            }
            nowNs += ErrorLog.PERIOD_NS;
            log.onDriverError(new IllegalStateException("a minute later"));
            lastLine.await();
        } finally {
            logger.removeHandler(handler);
            logger.setLevel(level);
            logger.setUseParentHandlers(true);
        }
        assertEquals(101, counters.value(AeronCounter.DRIVER_ERRORS));
        assertEquals(ErrorLog.LINES_PER_PERIOD + 1, lines.size());
        assertEquals(lines.size(), Set.copyOf(lines).size());
        assertTrue(lines.get(0).contains("no space") && !lines.get(0).contains("\n"), lines::toString);
    }
}

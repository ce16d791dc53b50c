package io.gossip.it;

import io.gossip.GossipStartConfiguration;
import io.gossip.Gossiper;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.ConsoleHandler;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** A node that says good-bye because its process ends, after the log has begun. */
public final class LeavingProcess {
    /** Held here: the JDK forgets a logger, and its filter, that nobody holds. */
    private static final Logger LOG = Logger.getLogger("io.gossip");

    private LeavingProcess() {}

    /** Has no way to end but its JVM's. */
    @SuppressWarnings("resource")
    public static void main(final String... arguments) throws InterruptedException {
        final boolean hasOwnHook = arguments[0].startsWith("own hook");
        final CountDownLatch hasBegun = new CountDownLatch(1);
        LOG.setFilter(record -> {
            hasBegun.countDown();
            return true;
        });
        if (hasOwnHook) {
            LOG.addHandler(new StrictHandler());
        }
        final Gossiper node = Gossiper.builder()
                .nodeId("leaving")
                .transport("udp")
                .members("leaving")
                .bind("127.0.0.1:0")
                .leaveAtShutdown(Duration.ofSeconds(hasOwnHook ? 0 : 2))
                .build();
        node.start(GossipStartConfiguration.alone());
        hasBegun.await();
        if (hasOwnHook) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(node, arguments[0].endsWith("new handler"))));
        }
        System.exit(0);
    }

    private static void stop(final Gossiper node, final boolean addsHandler) {
        while (Logger.getLogger("").getHandlers().length + LOG.getHandlers().length > 0) {
            LockSupport.parkNanos(1_000_000);
        }
        if (addsHandler) {
            Logger.getLogger("").addHandler(new ConsoleHandler());
        }
        node.stop();
    }

    /** Throws once it is closed, as a handler may. That keeps the line from the console. */
    private static final class StrictHandler extends Handler {
        private volatile boolean isClosed;

        @Override
        public void publish(final LogRecord record) {
            if (isClosed) {
                throw new IllegalStateException("closed");
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {
            isClosed = true;
        }
    }
}

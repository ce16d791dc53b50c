package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipStartConfiguration;
import io.gossip.Gossiper;
import io.gossip.MembershipMode;
import io.gossip.NodeHealth;
import io.gossip.NodeUpdate;
import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the operator of a managed node is told that nobody has declared anything to, by the log of the JDK and by {@code health()}. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
@Tag("platform")
class OperatorIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Logger logger = Logger.getLogger("io.gossip");
    private final BlockingQueue<LogRecord> records = new LinkedBlockingQueue<>();
    private final Handler handler = new Handler() {
        @Override
        public void publish(final LogRecord record) {
            records.add(record);
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    OperatorIT() {
        logger.setUseParentHandlers(false);
        logger.setLevel(Level.INFO);
        logger.addHandler(handler);
    }

    @AfterEach
    void leaveTheLoggerAsItWas() {
        logger.removeHandler(handler);
        logger.setLevel(null);
        logger.setUseParentHandlers(true);
    }

    private static Gossiper node(final String id, final MembershipMode mode) {
        return Gossiper.builder()
                .nodeId(id)
                .clusterId("operator")
                .transport("udp")
                .membershipMode(mode)
                .build();
    }

    /** @return the first line from now on that begins so */
    private LogRecord next(final String words) throws InterruptedException {
        while (true) {
            final LogRecord record = records.poll(PATIENCE.toNanos(), TimeUnit.NANOSECONDS);
            assertTrue(record != null, "no such line, words=" + words);
            if (record.getMessage().startsWith(words)) {
                return record;
            }
        }
    }

    private static List<String> codes(final NodeHealth health) {
        return health.problems().stream().map(NodeHealth.Problem::code).toList();
    }

    /** The JDK's logger has closed its handlers by then. */
    @ParameterizedTest
    @ValueSource(strings = {"leaveAtShutdown", "own hook", "own hook with a new handler"})
    void shouldLogTheLeaveOnceWhenTheProcessEnds(final String way) {
        final FinishedProcess ended = FinishedProcess.run(new ProcessBuilder(
                JavaInstallation.current().launcher(),
                "-cp",
                System.getProperty("java.class.path"),
                LeavingProcess.class.getName(),
                way));
        assertEquals(
                1,
                ended.errors()
                        .lines()
                        .filter(line -> line.contains(": left, node=leaving address=127.0.0.1:"))
                        .count(),
                ended::errors);
    }

    @Test
    void shouldTellWhomAManagedNodeHidesUntilTheyAreDeclared() throws InterruptedException {
        try (Gossiper managed = node("managed", MembershipMode.MANAGED);
                Gossiper open = node("open", MembershipMode.OPEN)) {
            assertEquals(
                    "Not ready: this node has not been started; call start.",
                    managed.health().summary());
            managed.start(GossipStartConfiguration.alone());
            open.start(GossipStartConfiguration.seeds(managed.address()));
            next("started, node=managed address=127.0.0.1:");
            final LogRecord hidden =
                    next("hidden, node=open: a node is hidden since it is not declared: open at 127.0.0.1:");
            assertEquals(Level.WARNING, hidden.getLevel());
            assertEquals(List.of("hidden", "no-quorum"), codes(managed.health()));
            assertTrue(managed.health().live());
            assertFalse(managed.health().ready());

            managed.updateCluster(Map.of(
                    managed.nodeId(), NodeUpdate.member(managed.address()),
                    open.nodeId(), NodeUpdate.member(open.address())));
            next("over, problem=hidden");
            assertTrue(managed.await(store -> managed.health().ready(), PATIENCE));
            assertEquals("Ready.", managed.health().summary());
            managed.stop(Duration.ofSeconds(5));
            next("left, node=managed address=127.0.0.1:");
            assertEquals(
                    "Not ready: this node has stopped; call start to run it again.",
                    managed.health().summary());
        }
    }
}

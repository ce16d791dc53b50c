package io.gossip.gossiper;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.gossip.AgentMode;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.GossiperConfiguration;
import io.gossip.InvalidValueException;
import io.gossip.JoinResult;
import io.gossip.JournalException;
import io.gossip.StoreKey;
import io.gossip.core.shell.NodeGossiper;
import io.gossip.core.shell.system.Surroundings;
import io.gossip.duties.Duties;
import io.gossip.spi.GossiperResources;
import io.gossip.spi.NodeOperations;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the errors and problems of a node whose durable directory is damaged, deleted, slow, renamed or copied. */
@Timeout(120)
@ExtendWith(UdpByDefault.class)
class DurableDirectoryTest {
    private static final StoreKey<Long> KEY = StoreKey.int64("offset");
    private static final Duration LONG = Duration.ofSeconds(60);

    private final Logger logger = Logger.getLogger("io.gossip");
    private final Level level = logger.getLevel();
    private final boolean usesParentHandlers = logger.getUseParentHandlers();
    private final Queue<String> lines = new ConcurrentLinkedQueue<>();
    private final Handler handler = new Handler() {
        @Override
        public void publish(final LogRecord line) {
            lines.add(line.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    private final AtomicLong clockNs = new AtomicLong();
    private final List<Thread> threads = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    private Path journal;

    @BeforeEach
    void listen() {
        journal = directory.resolve("gossip.journal");
        logger.setLevel(Level.WARNING);
        logger.setUseParentHandlers(false);
        logger.addHandler(handler);
    }

    @AfterEach
    void stopListening() {
        logger.removeHandler(handler);
        logger.setUseParentHandlers(usesParentHandlers);
        logger.setLevel(level);
    }

    private GossiperBuilder builder() {
        return Gossiper.node("a").bind("127.0.0.1:0").durableDirectory(directory);
    }

    private Thread newThread(final Runnable task) {
        final Thread thread = new Thread(task);
        thread.setDaemon(true);
        threads.add(thread);
        return thread;
    }

    /** Returns a node without a protocol thread, whose time is {@link #clockNs}. */
    private Gossiper driven(final RandomGenerator random) {
        final GossiperConfiguration configuration;
        try (Gossiper model = builder().agentMode(AgentMode.INVOKER).build()) {
            configuration = model.configuration();
        }
        return new NodeGossiper(
                configuration,
                new GossiperResources(Optional.of(this::newThread), Optional.empty()),
                NodeOperations.none(),
                new Surroundings(clockNs::get, System::currentTimeMillis, nowNs -> 0, () -> random));
    }

    private void run(final Gossiper node, final int seconds) {
        for (int i = 0; i < 10 * seconds; i++) {
            node.doWork();
            clockNs.addAndGet(100_000_000);
        }
        node.doWork();
    }

    private static void await(final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + LONG.toNanos();
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() - deadlineNs < 0, "the condition does not hold in time");
            LockSupport.parkNanos(1_000_000);
        }
    }

    private boolean isLogged(final String text) {
        return lines.stream().anyMatch(line -> line.contains(text));
    }

    private static boolean isNotDurable(final Gossiper node) {
        return node.health().problems().stream()
                .anyMatch(problem -> problem.code().equals("not-durable"));
    }

    private Optional<Long> valueAfterRestart() {
        try (Gossiper node = builder().build()) {
            return node.value(node.nodeId(), KEY);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRefuseAFlippedBitUntilTheOperatorMovesTheFile(final boolean isRewritten) throws IOException {
        try (Gossiper node = builder().build()) {
            node.updateSelf(KEY, 1L);
        }
        if (isRewritten) {
            builder().build().close();
        }
        final byte[] bytes = Files.readAllBytes(journal);
        bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf(KEY.name())] ^= 1;
        Files.write(journal, bytes);

        final String message =
                assertThrows(JournalException.class, builder()::build).getMessage();

        assertTrue(message.contains("move this file") && message.contains("fencing tokens"), message);
        assertArrayEquals(bytes, Files.readAllBytes(journal));
        assertFalse(isLogged(journal.toString()));
        Files.delete(journal);
        assertEquals(Optional.empty(), valueAfterRestart());
        assertTrue(isLogged("the journal is missing"));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "an open file may keep its name")
    void shouldWriteADeletedJournalAgainBeforeItConfirmsAndWhenIdleOrClosed() throws Exception {
        try (Gossiper node = builder().build()) {
            Files.delete(journal);
            node.updateSelf(KEY, 1L);
            node.durable().join();
            assertTrue(isLogged("was deleted or replaced"));
            assertTrue(Files.deleteIfExists(journal));
            await(() -> Files.exists(journal));
            node.durable().join();
            Files.delete(journal);
        }
        assertEquals(Optional.of(1L), valueAfterRestart());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "an open file may keep its name")
    void shouldConfirmNothingWhileTheLockFileIsNotItsOwn() throws Exception {
        final Path lock = directory.resolve("gossip.lock");
        try (Gossiper node = builder().build()) {
            node.start();
            final Path away = Files.createLink(directory.resolve("away"), lock);
            Files.move(Files.createFile(directory.resolve("other")), lock, StandardCopyOption.ATOMIC_MOVE);
            node.updateSelf(KEY, 1L);
            assertInstanceOf(
                    JournalException.class,
                    assertThrows(CompletionException.class, node.durable()::join)
                            .getCause());
            await(() -> isNotDurable(node));

            Files.move(away, lock, StandardCopyOption.ATOMIC_MOVE);
            node.durable().join();
            await(() -> !isNotDurable(node));
        }
    }

    /** The journal's thread blocks within a rewrite, where it draws the salt of the file. */
    @Test
    void shouldReportAWriteWhenItHangsForTenSeconds() throws Exception {
        final Semaphore disk = new Semaphore(1);
        final Random source = new Random(1);
        try (Gossiper node = driven(() -> {
            if (threads.indexOf(Thread.currentThread()) == 0) {
                disk.acquireUninterruptibly();
                disk.release();
            }
            return source.nextLong();
        })) {
            node.start();
            disk.acquire();
            Files.write(journal, new byte[0]);
            final CompletableFuture<Void> durable = node.durable();
            await(disk::hasQueuedThreads);
            run(node, 9);
            assertFalse(isNotDurable(node));
            run(node, 3);
            assertTrue(isNotDurable(node));
            assertEquals(1, node.counters().get("journal failures"));
            await(() -> isLogged("has not completed a write for 10 s"));

            disk.release();
            durable.join();
            node.durable().join();
            run(node, 2);
            assertFalse(isNotDurable(node));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldExpireAValueOnTimeWhenTheNodeRestartsOften(final boolean isKilledAfterStop) throws IOException {
        for (int seconds = 2; seconds <= 8; seconds += 2) {
            byte[] atStop = {};
            try (Gossiper node = driven(new Random(seconds))) {
                node.start();
                if (seconds == 2) {
                    node.updateSelf(KEY, 1L, Duration.ofSeconds(7));
                }
                node.durable().join();
                run(node, 2);
                assertEquals(seconds < 7, node.value(node.nodeId(), KEY).isPresent(), "seconds=" + seconds);
                if (isKilledAfterStop) {
                    node.stop(Duration.ZERO);
                    atStop = Files.readAllBytes(journal);
                }
            }
            if (isKilledAfterStop) {
                Files.write(journal, atStop);
            }
        }
    }

    @Test
    void shouldKeepValuesTokensAndReservationsWhenTheClusterIsNamed() throws InterruptedException {
        final GossiperBuilder voter = builder().dutyTime(Duration.ofSeconds(1));
        // The locks are never released, so each close waits for this long.
        final Duration closeTimeout = Duration.ofMillis(100);
        final long token;
        final long generation;
        try (Gossiper node = voter.build();
                Duties duties = Duties.of(node, "a").handOverTimeout(closeTimeout)) {
            node.start();
            node.updateSelf(KEY, 42L);
            generation = node.metaInfo().generation().counter();
            token = duties.lock("yearly", Duration.ofDays(300))
                    .reserved()
                    .tryAcquire(LONG)
                    .lock()
                    .orElseThrow()
                    .number();
        }
        final String message = assertThrows(JournalException.class, voter.clusterId("shop")::build)
                .getMessage();
        assertTrue(message.contains("formerClusterId") && message.endsWith("'default'"), message);
        assertThrows(InvalidValueException.class, voter.formerClusterId("shop")::build);

        try (Gossiper node = voter.formerClusterId("default").build();
                Duties duties = Duties.of(node, "a").handOverTimeout(closeTimeout)) {
            node.start();
            assertEquals(Optional.of(42L), node.value(node.nodeId(), KEY));
            assertEquals(generation + 1, node.metaInfo().generation().counter());
            assertTrue(duties.lock("other", LONG)
                            .tryAcquire(LONG)
                            .lock()
                            .orElseThrow()
                            .number()
                    > token);
            assertTrue(duties.reservation("yearly").isPresent());
        }
    }

    @Test
    void shouldIsolateABackupOnlyWhenItIsAdopted() {
        try (Gossiper live =
                Gossiper.node("live").clusterId("shop").bind("127.0.0.1:0").build()) {
            live.start();
            final GossiperBuilder owner = builder().clusterId("shop").joinTime(LONG);
            try (Gossiper node = owner.build()) {
                node.start(live.address());
                node.updateSelf(KEY, 1L);
            }
            try (Gossiper node = owner.build()) {
                assertTrue(node.start().isJoined());
            }
            try (Gossiper node = owner.clusterId("test").formerClusterId("shop").build()) {
                assertEquals(new JoinResult(Set.of(), Map.of(), Set.of()), node.start());
                assertEquals(0, node.counters().get("joins sent"));
                assertEquals(Optional.of(1L), node.value(node.nodeId(), KEY));
            }
        }
    }

    /** The median leaves out the rewrites, the periodic checks of the files, and the compiler. */
    @Test
    void shouldAppendWithoutGarbageWhenTheNodeHasPeers() throws Exception {
        final ThreadMXBean bean = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (Gossiper peer = Gossiper.node("b").bind("127.0.0.1:0").build();
                Gossiper node =
                        builder().threadFactory(this::newThread).joinTime(LONG).build()) {
            peer.start();
            node.start(peer.address());
            final long journalThread = threads.get(0).threadId();
            final long[] allocated = new long[50];
            for (int i = 0; i < allocated.length; i++) {
                final long writes = node.counters().get("journal writes");
                final long before = bean.getThreadAllocatedBytes(journalThread);
                node.updateSelf(KEY, (long) i);
                await(() -> node.counters().get("journal writes") > writes);
                allocated[i] = bean.getThreadAllocatedBytes(journalThread) - before;
            }
            Arrays.sort(allocated);
            assertEquals(0, allocated[allocated.length / 2], () -> Arrays.toString(allocated));
        }
    }
}

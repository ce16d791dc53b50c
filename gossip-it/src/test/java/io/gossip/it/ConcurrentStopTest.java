package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.AgentMode;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.Subscription;
import io.gossip.duties.Duties;
import io.gossip.duties.DutyLock;
import io.gossip.duties.LockAttempt;
import io.gossip.services.Services;
import java.lang.ref.WeakReference;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Single interleavings of a stop or a close with the threads of the application and of the modules. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class ConcurrentStopTest {
    private static final String SERVICE = "billing";
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Duration BRIEF = Duration.ofMillis(20);

    private final List<Gossiper> nodes = new ArrayList<>();
    private final CompletableFuture<Void> release = new CompletableFuture<>();

    @AfterEach
    void close() {
        release.complete(null);
        nodes.forEach(Gossiper::close);
    }

    private static GossiperBuilder builder(final String id) {
        return Gossiper.node(id)
                .transport("udp")
                .bind("127.0.0.1:0")
                .toleratedPause(Duration.ofSeconds(20))
                .dutyTime(Duration.ofSeconds(1))
                .leaveAtClose(BRIEF);
    }

    private Gossiper start(final GossiperBuilder builder) {
        final Gossiper node = builder.build();
        nodes.add(node);
        node.start();
        return node;
    }

    private static void await(final BooleanSupplier condition) {
        Awaitility.await().atMost(LIMIT).pollInterval(BRIEF).until(condition::getAsBoolean);
    }

    private static void awaitNoThread(final String prefix) {
        await(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().startsWith(prefix)));
    }

    private static Thread spawn(final Runnable task) {
        final Thread thread = new Thread(task);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private static boolean isWaitingOrDone(final Thread thread) {
        return thread.getState() != Thread.State.RUNNABLE && thread.getState() != Thread.State.BLOCKED;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLeaveAndEndTheWaitWhenClosedDuringADrain(final boolean isFirstAClose) {
        final Gossiper peer = start(builder("peer"));
        final Gossiper node = start(builder("node").leaveAtClose(LIMIT));
        node.joinAsync(List.of(peer.address())).join();
        final Services services = Services.of(node).drainTime(Duration.ofMinutes(5));
        services.offer(SERVICE, 80);
        await(() -> peer.view().up().size() == 2 && node.view().up().size() == 2);
        final Thread first = spawn(isFirstAClose ? node::close : () -> node.stop(Duration.ofHours(1)));
        await(() -> services.instances(SERVICE).isEmpty());

        node.close();

        await(() -> peer.view().up().size() == 1);
        assertTrue(peer.moduleSupport().hasLeft(node.nodeId()));
        await(() -> !first.isAlive());
    }

    /** The JVM may exit as soon as the stop returns, which would cut the task short. */
    @Test
    void shouldAwaitTheApplicationsTaskWhenClosedDuringAStop() throws InterruptedException {
        final Gossiper node = start(builder("node"));
        final CompletableFuture<Void> begun = new CompletableFuture<>();
        node.moduleSupport().beforeLeaving(() -> {
            begun.complete(null);
            release.join();
        });
        final Thread stopping = spawn(() -> node.stop(Duration.ofHours(1)));
        begun.join();

        node.close();

        stopping.join(500);
        assertTrue(stopping.isAlive());
        release.complete(null);
        await(() -> !stopping.isAlive());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNotDelayOtherTimeoutsWhenAnActionAfterADrainBlocks(final boolean isClosed) {
        final Gossiper node = start(builder("node"));
        final Services services = Services.of(node).drainTime(Duration.ofSeconds(1));
        final CompletableFuture<String> thread = new CompletableFuture<>();
        services.offer(SERVICE, 80);
        final CompletableFuture<Void> stopped = services.drain(SERVICE).thenRun(() -> {
            thread.complete(Thread.currentThread().getName());
            release.join();
        });
        if (isClosed) {
            node.close();
        }

        assertEquals("gossip-node-drain", thread.join());
        await(new CompletableFuture<Void>().orTimeout(1, TimeUnit.MILLISECONDS)::isDone);
        assertFalse(stopped.isDone());
    }

    /** Starts a node in invoker mode, whose callback threads begin only at the {@link #release}. */
    private Gossiper startWithLateThreads(final List<Thread> threads) {
        return start(builder("node").agentMode(AgentMode.INVOKER).threadFactory(task -> {
            final Thread thread = new Thread(() -> {
                release.join();
                task.run();
            });
            threads.add(thread);
            return thread;
        }));
    }

    @Test
    void shouldOfferAndLockWhenTheThreadsOfALeaveBeginAfterTheRestart() {
        final Gossiper node = startWithLateThreads(new CopyOnWriteArrayList<>());
        final Services services = Services.of(node);
        final AtomicInteger lateTasks = new AtomicInteger();
        try (Duties duties = Duties.of(node, "node")) {
            services.offer(SERVICE, 80);
            node.moduleSupport().beforeLeaving(lateTasks::incrementAndGet);
            node.stop(BRIEF);
            node.start();

            release.complete(null);

            final CompletableFuture<LockAttempt> attempt =
                    duties.lock("lock", LIMIT).acquireAsync(LIMIT);
            assertTrue(node.await(store -> attempt.isDone(), LIMIT));
            attempt.join().lock().orElseThrow().close();
            assertTrue(node.await(store -> services.instances(SERVICE).size() == 1, LIMIT));
            assertEquals(0, lateTasks.get());
        }
    }

    @Test
    void shouldNotRestoreAnOfferWhenTheNodeHasLeftAgain() {
        final List<Thread> threads = new CopyOnWriteArrayList<>();
        final Gossiper node = startWithLateThreads(threads);
        final Services services = Services.of(node);
        services.offer(SERVICE, 80);
        node.stop(BRIEF);
        node.start();
        node.stop(BRIEF);

        release.complete(null);
        await(() -> threads.stream().noneMatch(Thread::isAlive));

        assertEquals(List.of(), services.instances(SERVICE));
        node.start();
        await(() -> services.instances(SERVICE).size() == 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepAnOfferWithdrawnWhenTheStopHasJustReadIt(final boolean isOtherObject) throws InterruptedException {
        final Gossiper node = start(builder("node"));
        final Queue<Runnable> afterRead = new ConcurrentLinkedQueue<>();
        final Services services = Services.of((Gossiper) Proxy.newProxyInstance(
                Gossiper.class.getClassLoader(), new Class<?>[] {Gossiper.class}, (proxy, method, arguments) -> {
                    final Object result = method.invoke(node, arguments);
                    if (method.getName().equals("value")) {
                        Optional.ofNullable(afterRead.poll()).ifPresent(Runnable::run);
                    }
                    return result;
                }));
        final Services withdrawing = isOtherObject ? Services.of(node) : services;
        final Thread withdrawal = new Thread(() -> withdrawing.withdraw(SERVICE));
        services.offer(SERVICE, 80);
        afterRead.add(() -> {
            withdrawal.start();
            await(() -> isWaitingOrDone(withdrawal));
        });

        node.stop(LIMIT);
        withdrawal.join();
        node.start();

        assertEquals(Set.of(), node.storeKeys());
    }

    @Test
    void shouldHoldNoLockWhenAnOfferCallsAListener() {
        try (Gossiper node = builder("node").listenerExecutor(Runnable::run).build()) {
            final Services services = Services.of(node);
            final CompletableFuture<Void> called = new CompletableFuture<>();
            services.watch(SERVICE, instances -> {
                if (!instances.isEmpty()) {
                    called.complete(null);
                    release.join();
                }
            });
            spawn(() -> services.offer(SERVICE, 80));
            called.join();

            final Thread withdrawal = spawn(() -> services.withdraw(SERVICE));

            await(() -> !withdrawal.isAlive());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldUseOneThreadAndMakeNoNewCallWhenABusyWatchIsClosed(final boolean closesNode) {
        final List<Thread> threads = new CopyOnWriteArrayList<>();
        final Gossiper node = start(builder("node").listenerExecutor(task -> threads.add(spawn(task))));
        final Services services = Services.of(node);
        final AtomicInteger calls = new AtomicInteger();
        final Subscription watch = services.watch(SERVICE, instances -> {
            calls.incrementAndGet();
            release.join();
        });
        await(() -> calls.get() == 1);
        services.offer(SERVICE, 80);
        node.stop(Duration.ZERO);
        assertEquals(1, threads.size());

        if (closesNode) {
            node.close();
        } else {
            watch.close();
        }
        release.complete(null);

        await(() -> threads.stream().noneMatch(Thread::isAlive));
        assertEquals(1, calls.get());
    }

    @Test
    void shouldKeepNothingWhenADurableVoterIsClosedWithoutItsDuties(@TempDir final Path directory) {
        final WeakReference<Gossiper> closed = leadAndClose(directory);

        release.complete(null);

        awaitNoThread("gossip-closed-voter");
        await(() -> {
            System.gc();
            return closed.refersTo(null);
        });
    }

    private WeakReference<Gossiper> leadAndClose(final Path directory) {
        try (Gossiper node = builder("closed-voter").durableDirectory(directory).build()) {
            final CountingDuty duty = new CountingDuty(release::join);
            node.start();
            Duties.of(node, "closed-voter").offer("duty", duty);
            await(() -> duty.begun() == 1);
            return new WeakReference<>(node);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldEndEachTermOnceWhenTheCloseIsInterrupted(final boolean returnsDuringClose) {
        final Duties duties = Duties.of(start(builder("interrupted")), "interrupted");
        final CountingDuty duty = new CountingDuty(release::join);
        duties.offer("duty", 40, duty);
        await(() -> duty.begun() == 40);
        if (returnsDuringClose) {
            spawn(() -> release.complete(null));
        }

        Thread.currentThread().interrupt();
        duties.close();
        assertTrue(Thread.interrupted());
        release.complete(null);

        await(() -> duty.ended() >= duty.begun());
        awaitNoThread("gossip-interrupted-dut");
        assertEquals(duty.begun(), duty.ended());
    }

    /** A late {@code stop} during a JVM shutdown would return false because of such a write. */
    @Test
    void shouldWriteNothingWhenTheNodeIsClosedAfterItsHandOver() throws InterruptedException {
        final Gossiper voter = start(builder("voter"));
        final Gossiper node = start(builder("handed-over"));
        node.joinAsync(List.of(voter.address())).join();
        Duties.of(voter, "voter");
        final DutyLock lock = Duties.of(node, "voter")
                .lock("lock", LIMIT)
                .tryAcquire(LIMIT)
                .lock()
                .orElseThrow();
        node.moduleSupport().beforeLeaving(lock::close);
        node.stop(LIMIT);
        final long version = node.localNodeInfo(node.nodeId()).version();

        node.close();

        awaitNoThread("gossip-handed-over");
        assertEquals(version, node.localNodeInfo(node.nodeId()).version());
    }
}

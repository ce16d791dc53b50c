package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.AgentMode;
import io.gossip.ClusterDomainState;
import io.gossip.GossipEvent;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.NodeStatus;
import io.gossip.Question;
import io.gossip.QuorumProvider;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.Topic;
import io.gossip.duties.Duties;
import io.gossip.duties.LeaderElection;
import io.gossip.duties.LeadershipListener;
import io.gossip.services.Places;
import io.gossip.services.Services;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which threads run the listeners of real nodes, and what one listener can do to the node and to the others. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ListenerThreadsTest {
    private static final StoreKey<Long> LOAD = StoreKey.int64("load");
    private static final Question<String, String> ECHO = Question.utf8("echo");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final InheritableThreadLocal<String> USER = new InheritableThreadLocal<>();

    private final List<Thread> made = new CopyOnWriteArrayList<>();
    private final Set<Thread> creators = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Void> release = new CompletableFuture<>();

    @AfterEach
    void releaseListeners() {
        release.complete(null);
    }

    private static GossiperBuilder builder(final String id) {
        return Gossiper.node(id)
                .clusterId("listener-threads")
                .transport("udp")
                .bind("127.0.0.1:0")
                .limits(StoreLimits.defaults().withMaxKeysPerOwner(4_096))
                .leaveAtClose(Duration.ZERO);
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(10));
    }

    /** Creates threads that would keep the JVM alive. */
    private Thread newThread(final Runnable task) {
        final Thread thread = new Thread(task);
        thread.setDaemon(false);
        creators.add(Thread.currentThread());
        made.add(thread);
        return thread;
    }

    private static void start(final Gossiper node) {
        node.start();
        assertTrue(node.awaitStatus(NodeStatus.UP, TIMEOUT));
    }

    private static List<StoreKey<Long>> keys(final int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> StoreKey.int64("route/" + i))
                .toList();
    }

    @Test
    void shouldAddThreadsGraduallyAndNotOnTheProtocolThreadWhenThousandsOfWatchesFire() throws InterruptedException {
        final List<StoreKey<Long>> keys = keys(3_000);
        final CountDownLatch delivered = new CountDownLatch(keys.size());
        final Object shared = new Object();
        try (Gossiper node = builder("a").threadFactory(this::newThread).build()) {
            start(node);
            for (final StoreKey<Long> key : keys) {
                node.watch(key, values -> {
                    if (!values.isEmpty()) {
                        synchronized (shared) {
                            LockSupport.parkNanos(200_000);
                        }
                        delivered.countDown();
                    }
                });
            }
            node.updateSelf(batch -> keys.forEach(key -> batch.put(key, 1L)));
            delivered.await();
            assertFalse(creators.contains(made.get(0)), "the protocol thread has created a thread");
            assertTrue(made.size() < 300, made.size() + " threads");
        }
    }

    @Test
    void shouldAnswerAQueryAndReachEveryWatchWhileOtherWatchesBlock() throws InterruptedException {
        final CountDownLatch entered = new CountDownLatch(50);
        try (Gossiper node = builder("a").build()) {
            start(node);
            node.messenger().answer(ECHO, asked -> asked.answer(asked.value()));
            for (final StoreKey<Long> key : keys(50)) {
                node.watch(key, values -> {
                    entered.countDown();
                    release.join();
                });
            }
            assertEquals(
                    "hello",
                    node.messenger().ask(node.nodeId(), ECHO, "hello", TIMEOUT).join());
            entered.await();
        }
    }

    /** Both nodes share the wait, in which an idle thread would time out. */
    @Test
    @Tag("long")
    void shouldKeepIdleThreadsOnlyWhileTheNodeIsRunningAndDriven() throws InterruptedException {
        final List<Thread> ofRunning = new CopyOnWriteArrayList<>();
        final CompletableFuture<Thread> called = new CompletableFuture<>();
        try (Gossiper running = builder("running")
                        .threadFactory(task -> {
                            final Thread thread = new Thread(task);
                            ofRunning.add(thread);
                            return thread;
                        })
                        .build();
                Gossiper stopped =
                        builder("stopped").threadFactory(this::newThread).build();
                Gossiper neverStarted =
                        builder("new").threadFactory(this::newThread).build();
                Gossiper abandoned = builder("abandoned")
                        .agentMode(AgentMode.INVOKER)
                        .threadFactory(this::newThread)
                        .build()) {
            start(running);
            running.watch(LOAD, values -> {
                if (!values.isEmpty()) {
                    called.complete(Thread.currentThread());
                }
            });
            List.of(stopped, neverStarted, abandoned).forEach(node -> node.subscribe(event -> {}));
            start(abandoned);
            for (int run = 0; run < 2; run++) {
                start(stopped);
                stopped.stop(Duration.ZERO);
            }

            await().until(() -> made.stream().noneMatch(Thread::isAlive));

            final List<Thread> before = List.copyOf(ofRunning);
            running.updateSelf(LOAD, 1L);
            assertTrue(before.contains(called.join()), "the write has waited for a new thread");
        }
        for (final Thread thread : ofRunning) {
            thread.join();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLetOtherListenersTakeTurnsWithABusyWatchOnOneThread(final boolean isForkJoin) {
        final ExecutorService executor = isForkJoin ? new ForkJoinPool(1) : Executors.newSingleThreadExecutor();
        final CompletableFuture<Void> stopped = new CompletableFuture<>();
        final AtomicInteger calls = new AtomicInteger();
        final AtomicBoolean isOver = new AtomicBoolean();
        try (Gossiper node = builder("a").listenerExecutor(executor).build()) {
            start(node);
            node.messenger().answer(ECHO, asked -> asked.answer(asked.value()));
            node.subscribe(event -> {
                if (event instanceof GossipEvent.SelfStatusChanged change && change.after() == NodeStatus.DOWN) {
                    stopped.complete(null);
                }
            });
            // Each call causes the next one, and lasts until the protocol thread has surely announced it.
            node.watch(LOAD, values -> {
                if (!isOver.get()) {
                    node.updateSelf(LOAD, (long) calls.incrementAndGet());
                    LockSupport.parkNanos(100_000_000);
                }
            });
            await().until(() -> calls.get() > 1);
            for (int i = 0; i < 3; i++) {
                final int before = calls.get();
                assertEquals(
                        "hello",
                        node.messenger()
                                .ask(node.nodeId(), ECHO, "hello", TIMEOUT)
                                .join());
                await().until(() -> calls.get() > before);
            }
            node.stop(Duration.ZERO);
            await().until(stopped::isDone);
        } finally {
            isOver.set(true);
            executor.shutdown();
        }
    }

    /** The application's executor accepts tasks, but runs none until the end. */
    @Test
    @Tag("long")
    void shouldRunTheWorkOfModulesButNotTheApplicationsCallbacksOffTheListenerExecutor() throws InterruptedException {
        final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
        final AtomicInteger instances = new AtomicInteger(-1);
        try (Gossiper voter = builder("voter")
                        .dutyTime(Duration.ofSeconds(2))
                        .listenerExecutor(tasks::add)
                        .build();
                Gossiper app = builder("app").dutyTime(Duration.ofSeconds(2)).build();
                Duties ofVoter = Duties.of(voter, "voter");
                Duties ofApp = Duties.of(app, "voter");
                Places seen = Places.of(voter, "accounts", 1);
                Places joined = Places.of(app, "accounts", 1)) {
            start(voter);
            app.start(voter.address());
            joined.join();
            final LeaderElection election = ofApp.election("leader");
            assertTrue(election.awaitLeadership(TIMEOUT));
            await().until(() -> ofVoter.holder("leader").isPresent());
            await().until(() -> seen.members("key").equals(List.of(app.nodeId())));
            assertEquals(0, tasks.size());

            Services.of(voter).watch("billing", list -> instances.set(list.size()));
            assertEquals(-1, instances.get());
            tasks.remove().run();
            assertEquals(0, instances.get());
        }
    }

    /** A pool starts its tasks in order, so in a shared one the lease query would complete after the whole backlog. */
    @Test
    void shouldNotQueueALeaseQueryBehindTheApplicationsFutures() throws InterruptedException {
        final Question<String, String> lease = Question.utf8("gossip.duty");
        final int backlog = 500;
        final CountDownLatch asked = new CountDownLatch(backlog);
        final Queue<Runnable> answers = new ConcurrentLinkedQueue<>();
        final AtomicInteger started = new AtomicInteger();
        final CompletableFuture<Void> overtaken = new CompletableFuture<>();
        try (Gossiper node = builder("a").listenerExecutor(Runnable::run).build()) {
            start(node);
            node.messenger().answer(lease, query -> query.answer(""));
            node.messenger().answer(ECHO, query -> {
                answers.add(() -> query.answer(""));
                asked.countDown();
            });
            for (int i = 0; i < backlog; i++) {
                final Object _ = node.messenger()
                        .ask(node.nodeId(), ECHO, "", TIMEOUT)
                        .thenRun(() -> {
                            started.incrementAndGet();
                            // Some call returns every few milliseconds, so the pool grows slowly.
                            synchronized (overtaken) {
                                LockSupport.parkNanos(overtaken.isDone() ? 0 : 10_000_000);
                            }
                        });
            }
            asked.await();
            answers.forEach(Runnable::run);
            node.messenger().ask(node.nodeId(), lease, "", TIMEOUT).join();
            final int before = started.get();
            overtaken.complete(null);
            assertTrue(before < backlog - 1, "the lease query has waited for " + before + " callbacks");
        }
    }

    /** Returns a factory that makes only so many threads. */
    private ThreadFactory limitedTo(final int limit) {
        final AtomicInteger count = new AtomicInteger();
        return task -> count.incrementAndGet() <= limit ? newThread(task) : null;
    }

    @Test
    @Tag("long")
    void shouldRunModulesOnTheListenerExecutorWhenTheFactoryMakesOnlyTheProtocolThread() throws InterruptedException {
        final ExecutorService executor = Executors.newSingleThreadExecutor();
        try (Gossiper node = builder("a")
                        .dutyTime(Duration.ofSeconds(2))
                        .threadFactory(limitedTo(1))
                        .listenerExecutor(executor)
                        .build();
                Duties duties = Duties.of(node, "a")) {
            start(node);
            assertTrue(duties.election("leader").awaitLeadership(Duration.ofSeconds(30)));
        } finally {
            executor.shutdown();
        }
    }

    @Test
    void shouldGiveTheFirstThreadToTheProtocolWhenTheNodeWarnsOfAnInactiveDomain() {
        try (Gossiper node = builder("a")
                .quorumProvider(QuorumProvider.failureDomains())
                .clusterDomain("east")
                .threadFactory(limitedTo(1))
                .build()) {
            node.updateClusterDomainsActiveMap(
                    Map.of("east", ClusterDomainState.ACTIVE, "west", ClusterDomainState.INACTIVE));
            start(node);
        }
    }

    /** The factory makes the protocol thread and three more. The pool of the watches has taken two of them, which are idle. */
    @Test
    void shouldLendIdleThreadsToAnotherPoolWhenTheFactoryMakesNoMore() throws InterruptedException {
        final CountDownLatch watching = new CountDownLatch(2);
        final CompletableFuture<Void> watched = new CompletableFuture<>();
        final CountDownLatch listening = new CountDownLatch(3);
        try (Gossiper node = builder("a").threadFactory(limitedTo(4)).build()) {
            start(node);
            for (final StoreKey<Long> key : keys(2)) {
                node.watch(key, values -> {
                    watching.countDown();
                    watched.join();
                });
            }
            watching.await();
            watched.complete(null);
            for (int i = 0; i < 3; i++) {
                node.subscribe(event -> {
                    listening.countDown();
                    release.join();
                });
            }
            assertTrue(listening.await(30, TimeUnit.SECONDS), listening.getCount() + " listeners have no thread");
        }
    }

    @Test
    @Tag("long")
    void shouldKeepNoThreadWhenTheApplicationRunsTheNodeAndItsListeners() {
        try (Gossiper node = builder("a")
                .agentMode(AgentMode.INVOKER)
                .listenerExecutor(Runnable::run)
                .threadFactory(this::newThread)
                .build()) {
            node.subscribe(event -> {});
            start(node);
            final CompletableFuture<String> answer =
                    node.messenger().ask(node.nodeId(), ECHO, "", Duration.ofMillis(1));
            await().atMost(Duration.ofSeconds(40)).until(() -> {
                node.doWork();
                return answer.isDone() && made.stream().noneMatch(Thread::isAlive);
            });
        }
    }

    private record Context(ClassLoader loader, String user) {
        static Context current() {
            return new Context(Thread.currentThread().getContextClassLoader(), USER.get());
        }
    }

    private static void runAs(final Context context, final Runnable task) throws InterruptedException {
        final Thread thread = new Thread(() -> {
            USER.set(context.user());
            task.run();
        });
        thread.setContextClassLoader(context.loader());
        thread.start();
        thread.join();
    }

    @Test
    @Tag("long")
    void shouldGiveItsOwnThreadsTheLoaderOfBuildAndNoThreadLocals() throws InterruptedException {
        final ClassLoader application = new ClassLoader(getClass().getClassLoader()) {};
        final CompletableFuture<Gossiper> built = new CompletableFuture<>();
        final CompletableFuture<Duties> duties = new CompletableFuture<>();
        final Map<String, Context> seen = new ConcurrentHashMap<>();
        runAs(
                new Context(application, "builder"),
                () -> built.complete(
                        builder("a").dutyTime(Duration.ofSeconds(2)).build()));
        try (Gossiper node = built.join()) {
            runAs(new Context(getClass().getClassLoader(), "request"), () -> {
                node.watch(LOAD, values -> seen.put("watch", Context.current()));
                start(node);
                node.messenger().subscribe(Topic.utf8("news"), message -> seen.put("message", Context.current()));
                node.messenger().publish(Topic.utf8("news"), "text");
                duties.complete(Duties.of(node, "a"));
                duties.join().election("leader", new LeadershipListener() {
                    @Override
                    public void onElected(final long fencingToken) {
                        seen.put("election", Context.current());
                    }
                });
            });
            await().atMost(TIMEOUT.toSeconds(), TimeUnit.SECONDS).until(() -> seen.size() == 3);
            duties.join().close();
        }
        seen.forEach((name, context) -> {
            assertSame(application, context.loader(), name);
            assertNull(context.user(), name);
        });
    }

    @Test
    void shouldLeaveTheThreadsOfAFactoryAsItMadeThem() {
        final ClassLoader ofFactory = new ClassLoader(null) {};
        final CompletableFuture<Thread> called = new CompletableFuture<>();
        try (Gossiper node = builder("a")
                .threadFactory(task -> {
                    final Thread thread = newThread(task);
                    thread.setContextClassLoader(ofFactory);
                    return thread;
                })
                .build()) {
            start(node);
            node.watch(LOAD, values -> called.complete(Thread.currentThread()));
            assertSame(ofFactory, called.join().getContextClassLoader());
            assertFalse(called.join().isDaemon());
        }
    }

    @Test
    @Tag("long")
    void shouldPassThreadLocalsToLeadershipCallbacksWithoutCallingTheFactoryForThem() throws InterruptedException {
        final CompletableFuture<String> user = new CompletableFuture<>();
        final AtomicBoolean isOfFactory = new AtomicBoolean();
        runAs(new Context(getClass().getClassLoader(), "shop"), () -> {
            try (Gossiper node = builder("a")
                            .dutyTime(Duration.ofSeconds(2))
                            .threadFactory(this::newThread)
                            .build();
                    Duties duties = Duties.of(node, "a")) {
                start(node);
                duties.election("leader", new LeadershipListener() {
                    @Override
                    public void onElected(final long fencingToken) {
                        isOfFactory.set(made.contains(Thread.currentThread()));
                        user.complete(USER.get());
                    }
                });
                user.join();
            }
        });

        assertEquals("shop", user.join());
        assertFalse(isOfFactory.get());
    }

    @Test
    void shouldShowAListenerThePlacementAfterTheEventThatItHandles() throws InterruptedException {
        final BlockingQueue<Boolean> isOwner = new LinkedBlockingQueue<>();
        try (Gossiper a = builder("a").listenerExecutor(Runnable::run).build();
                Gossiper b = builder("b").build();
                Places seen = Places.of(a, "cache", 1);
                Places joined = Places.of(b, "cache", 1)) {
            a.subscribe(
                    event -> {
                        if (event instanceof GossipEvent.MemberLeft || event instanceof GossipEvent.KeysChanged) {
                            isOwner.add(seen.members("key").contains(event.node()));
                        }
                    },
                    LOAD);
            start(a);
            b.start(a.address());
            for (long round = 0; round <= 10; round++) {
                if (round % 2 == 0) {
                    joined.join();
                } else {
                    joined.leave();
                }
                b.updateSelf(LOAD, round);
                assertEquals(round % 2 == 0, isOwner.take(), "round " + round);
            }

            b.stop(TIMEOUT);
            assertFalse(isOwner.take());
        }
    }
}

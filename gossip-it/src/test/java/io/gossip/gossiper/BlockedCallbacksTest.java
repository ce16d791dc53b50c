package io.gossip.gossiper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.KeyPrefix;
import io.gossip.Messenger;
import io.gossip.NodeId;
import io.gossip.PrefixListener;
import io.gossip.Question;
import io.gossip.StoreKey;
import io.gossip.Topic;
import io.gossip.duties.Duties;
import io.gossip.duties.LeadershipListener;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Blocks each kind of application callback on the threads of a durable voter, whose other work must go on. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BlockedCallbacksTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final StoreKey<Long> KEY = StoreKey.int64("key");
    private static final Question<String, String> UNANSWERED = Question.utf8("unanswered");

    /** More than the threads that a pool starts at once. */
    private static final int BLOCKED = 20;

    private enum Kind {
        WATCH,
        PREFIX,
        EVENT,
        MESSAGE,
        REQUEST,
        LEADERSHIP,
        REPLY,
        PING,
        JOIN,
        SPREAD,
        DURABLE
    }

    @TempDir
    private Path directory;

    private final List<Runnable> registrations = new ArrayList<>();
    private final Semaphore permits = new Semaphore(0);
    private Gossiper node;
    private Duties duties;
    private int names;

    @BeforeEach
    void startNode() {
        node = Gossiper.node("voter")
                .transport("udp")
                .durableDirectory(directory)
                .dutyTime(Duration.ofSeconds(2))
                .leaveAtClose(Duration.ZERO)
                .build();
        node.updateSelf(KEY, 0L);
        node.messenger().answer(UNANSWERED, asked -> {});
        node.start();
        duties = Duties.of(node, "voter");
    }

    @AfterEach
    void closeNode() {
        permits.release(1_000);
        duties.close();
        node.close();
    }

    /** Makes the library call a task once, as a callback of the given kind. */
    private void callBack(final Kind kind, final Runnable task) {
        final AtomicBoolean hasRun = new AtomicBoolean();
        final Runnable once = () -> {
            if (!hasRun.getAndSet(true)) {
                task.run();
            }
        };
        final String name = "name-" + names++;
        final Messenger messenger = node.messenger();
        switch (kind) {
            case WATCH -> registrations.add(node.watch(KEY, values -> once.run())::close);
            case PREFIX -> registrations.add(node.subscribeToPrefix(KeyPrefix.bytes("k"), new OnPut(once))::close);
            case EVENT -> registrations.add(node.subscribe(event -> once.run())::close);
            case MESSAGE -> {
                registrations.add(messenger.subscribe(Topic.utf8(name), message -> once.run())::close);
                messenger.publish(Topic.utf8(name), "");
            }
            case REQUEST -> {
                registrations.add(messenger.answer(Question.utf8(name), asked -> {
                    once.run();
                    asked.answer("");
                })::close);
                final Object _ = messenger.ask(node.nodeId(), Question.utf8(name), "", LIMIT);
            }
            case LEADERSHIP -> registrations.add(duties.election(name, new OnElected(once))::close);
            case REPLY -> whenComplete(this::timeOut, task);
            case PING -> whenComplete(() -> node.pingAsync(node.nodeId(), node.address()), task);
            case JOIN -> whenComplete(() -> node.joinAsync(List.of()), task);
            case SPREAD -> whenComplete(() -> messenger.spread(LIMIT).reached(1), task);
            case DURABLE -> whenComplete(node::durable, task);
        }
    }

    private record OnPut(Runnable task) implements PrefixListener<byte[]> {
        @Override
        public void onPut(final NodeId owner, final String suffix, final byte[] value) {
            task.run();
        }

        @Override
        public void onRemove(final NodeId owner, final String suffix) {}
    }

    private record OnElected(Runnable task) implements LeadershipListener {
        @Override
        public void onElected(final long fencingToken) {
            task.run();
        }
    }

    private CompletableFuture<String> timeOut() {
        return node.messenger().ask(node.nodeId(), UNANSWERED, "", Duration.ofMillis(10));
    }

    /** Repeats a call whose future completes so soon that its callback would run on this thread. */
    private static void whenComplete(final Supplier<CompletableFuture<?>> call, final Runnable task) {
        final Thread caller = Thread.currentThread();
        final AtomicBoolean wasEarly = new AtomicBoolean();
        do {
            final Object _ = call.get().whenComplete((value, failure) -> {
                if (Thread.currentThread().equals(caller)) {
                    wasEarly.set(true);
                } else {
                    task.run();
                }
            });
        } while (wasEarly.getAndSet(false));
    }

    private static void await(final CountDownLatch latch, final String what) throws InterruptedException {
        assertTrue(latch.await(LIMIT.toSeconds(), TimeUnit.SECONDS), what);
    }

    @Test
    @Tag("long")
    void shouldVoteTimeOutAndRunAllOtherCallbacksWhileOneKindBlocks() throws InterruptedException {
        final Set<Thread> ofApplication = ConcurrentHashMap.newKeySet();
        final Set<Thread> ofModules = ConcurrentHashMap.newKeySet();
        for (final Kind blocked : Kind.values()) {
            final CountDownLatch entered = new CountDownLatch(BLOCKED);
            final CountDownLatch returned = new CountDownLatch(BLOCKED);
            for (int i = 0; i < BLOCKED; i++) {
                callBack(blocked, () -> {
                    ofApplication.add(Thread.currentThread());
                    entered.countDown();
                    permits.acquireUninterruptibly();
                    returned.countDown();
                });
            }
            await(entered, blocked + " blocks its own kind");

            // LEADERSHIP needs a vote, and REPLY a timeout.
            for (final Kind other : Kind.values()) {
                final CountDownLatch called = new CountDownLatch(1);
                callBack(other, called::countDown);
                await(called, blocked + " blocks " + other);
            }
            permits.release(BLOCKED);
            await(returned, blocked + " does not return");
            registrations.forEach(Runnable::run);
            registrations.clear();
            ofModules.add(threadOfAVotersReply());
        }
        ofModules.retainAll(ofApplication);
        assertEquals(Set.of(), ofModules, "a backlog of callbacks would delay the voter");
    }

    private Thread threadOfAVotersReply() {
        final CompletableFuture<Thread> thread = new CompletableFuture<>();
        whenComplete(
                node.moduleSupport().moduleThreads().orElseThrow()::durable,
                () -> thread.complete(Thread.currentThread()));
        return thread.join();
    }

    /** Callbacks return just often enough that the pool does not take its threads for blocked. */
    @Test
    void shouldTimeOutBeforeABacklogOfSlowCallbacksHasReturned() throws InterruptedException {
        final int backlog = 300;
        for (int i = 0; i < backlog; i++) {
            whenComplete(
                    () -> node.messenger().ask(node.nodeId(), UNANSWERED, "", Duration.ofMillis(200)),
                    permits::acquireUninterruptibly);
        }
        final CountDownLatch timedOut = new CountDownLatch(1);
        whenComplete(
                () -> node.messenger().ask(node.nodeId(), UNANSWERED, "", Duration.ofMillis(250)), timedOut::countDown);

        int returned = 0;
        while (!timedOut.await(5 + permits.getQueueLength() / 4, TimeUnit.MILLISECONDS)) {
            if (permits.hasQueuedThreads()) {
                permits.release();
                returned++;
            }
        }

        assertTrue(returned < 2 * backlog / 3, "the timeout has waited for " + returned + " callbacks");
    }
}

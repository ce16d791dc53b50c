package io.gossip.it;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import io.gossip.AgentMode;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.LifecycleException;
import io.gossip.NodeAddress;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.Topic;
import io.gossip.duties.Duties;
import io.gossip.duties.FencedLock;
import io.gossip.duties.LeadershipListener;
import io.gossip.it.ShutdownCase.Call;
import io.gossip.it.ShutdownCase.Caller;
import io.gossip.it.ShutdownCase.Load;
import io.gossip.services.Services;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Runs a node for each {@link ShutdownCase} until it gets SIGTERM, and prints the outcome of each call. */
public final class ShutdownProcess {
    static final String READY = "ready for the signal";
    static final String PEER = "peer";
    static final String JOB = "job";
    static final Duration TIMEOUT = ofMinutes(1);

    /** The last write, made during the leave. It counts the leaves. */
    static final StoreKey<Long> LEAVES = StoreKey.int64("leaves");

    private static final Topic<String> END = Topic.utf8("end");
    private static final CompletableFuture<Void> SIGNAL = new CompletableFuture<>();

    /** The time for which a leave is held open, so that a call that cancelled it would be noticed. */
    private static final long DRAIN_MS = 1_000;

    private final ShutdownCase row;
    private final Gossiper node;
    private final AtomicLong leaves = new AtomicLong();
    private final CompletableFuture<Void> leaving = new CompletableFuture<>();
    private final CompletableFuture<String> outcome = new CompletableFuture<>();
    private Optional<FencedLock> lock = Optional.empty();

    private ShutdownProcess(final ShutdownCase row, final NodeAddress peer) {
        this.row = row;
        final GossiperBuilder builder = builder(row.id(), row)
                .leaveAtShutdown(row.leavesAtShutdown() ? TIMEOUT : Duration.ZERO)
                .leaveAtClose(row.leavesAtClose() ? TIMEOUT : Duration.ZERO);
        switch (row.caller()) {
            case LISTENER_EXECUTOR -> builder.listenerExecutor(task -> new Thread(task).start());
            case LEAVE_TASK -> builder.threadFactory(Thread::new);
            case PROTOCOL_THREAD -> builder.listenerExecutor(Runnable::run);
            case INVOKER_IN_CYCLE, INVOKER_BETWEEN_CYCLES ->
                builder.listenerExecutor(Runnable::run).agentMode(AgentMode.INVOKER);
            default -> {}
        }
        node = builder.build();
        node.start(peer);
    }

    static GossiperBuilder builder(final String id, final ShutdownCase row) {
        return Gossiper.node(id)
                .clusterId(row.id())
                .transport("udp")
                .toleratedPause(ofSeconds(30))
                .joinTime(TIMEOUT);
    }

    /** The first argument is the load. Each further one is the id of a case and the address of its peer, joined by {@code @}. */
    public static void main(final String[] arguments) throws IOException {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> SIGNAL.complete(null)));
        final List<ShutdownProcess> all = new ArrayList<>();
        for (int i = 1; i < arguments.length; i++) {
            final String[] parts = arguments[i].split("@", -1);
            final ShutdownProcess one = new ShutdownProcess(ShutdownCase.parse(parts[0]), NodeAddress.parse(parts[1]));
            one.prepareCall();
            all.add(one);
        }
        all.forEach(one -> one.take(Load.valueOf(arguments[0])));
        all.forEach(ShutdownProcess::prepareLeave);
        System.out.println(READY);
        System.in.readAllBytes();
    }

    private void prepareCall() {
        node.messenger().subscribe(END, message -> call());
        switch (row.caller()) {
            case RACING_HOOK -> Runtime.getRuntime().addShutdownHook(new Thread(this::call));
            case LATE_HOOK, HOOK_THAT_WRITES_TOO_LATE, INTERRUPTED_THREAD ->
                Runtime.getRuntime().addShutdownHook(new Thread(this::callDuringLeave));
            case INVOKER_IN_CYCLE, INVOKER_BETWEEN_CYCLES -> new Thread(this::drive).start();
            default -> {}
        }
    }

    private void take(final Load load) {
        if (load == Load.SERVICE) {
            Services.of(node).offer(JOB, 8_080);
        } else if (load == Load.LOCK) {
            final Duties duties = Duties.of(node, PEER);
            try {
                lock = Optional.of(duties.lock(JOB, Duration.ofHours(1))
                        .reserved()
                        .tryAcquire(TIMEOUT)
                        .lock()
                        .orElseThrow());
                if (row.caller() == Caller.LEADERSHIP_LISTENER) {
                    duties.election("leader", new EndingLeader()).awaitLeadership(TIMEOUT);
                }
            } catch (final InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private void prepareLeave() {
        node.moduleSupport().beforeLeaving(this::drain);
        if (row.caller() == Caller.BEFORE_SIGNAL) {
            new Thread(this::call).start();
            CompletableFuture.anyOf(leaving, outcome).join();
        } else {
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(() -> System.out.println("[" + row.id() + "] "
                            + outcome.completeOnTimeout("no outcome", 90, TimeUnit.SECONDS)
                                    .join())));
        }
    }

    private void drive() {
        while (!leaving.isDone()) {
            node.doWork();
            LockSupport.parkNanos(10_000_000);
        }
        if (row.caller() == Caller.INVOKER_BETWEEN_CYCLES) {
            call();
        }
    }

    private void callDuringLeave() {
        leaving.join();
        if (row.caller() == Caller.INTERRUPTED_THREAD) {
            Thread.currentThread().interrupt();
        } else if (row.caller() == Caller.HOOK_THAT_WRITES_TOO_LATE) {
            node.awaitStatus(NodeStatus.DOWN, TIMEOUT);
            node.updateSelf(StoreKey.utf8("late"), "");
        }
        call();
    }

    private void drain() {
        leaving.complete(null);
        switch (row.caller()) {
            case LISTENER, LISTENER_EXECUTOR, PROTOCOL_THREAD, INVOKER_IN_CYCLE ->
                node.messenger().tell(node.nodeId(), END, "");
            case LEAVE_TASK -> call();
            default -> {}
        }
        SIGNAL.join();
        if (row.caller().isCallback()) {
            // If the call waits for the leave, the last write is never made.
            outcome.join();
        } else {
            outcome.copy()
                    .completeOnTimeout("", DRAIN_MS, TimeUnit.MILLISECONDS)
                    .join();
        }
        lock.ifPresent(FencedLock::unlock);
        node.updateSelf(LEAVES, leaves.incrementAndGet());
    }

    private void call() {
        try {
            if (row.call() == Call.CLOSE) {
                node.close();
                outcome.complete("closed " + node.selfStatus());
            } else {
                outcome.complete(
                        node.stop(row.call() == Call.STOP ? TIMEOUT : Duration.ZERO) + " " + node.selfStatus());
            }
        } catch (final LifecycleException e) {
            outcome.complete("refused");
        }
    }

    private final class EndingLeader implements LeadershipListener {
        @Override
        public void onElected(final long fencingToken) {}

        @Override
        public void onRevoked() {
            leaving.join();
            call();
        }
    }
}

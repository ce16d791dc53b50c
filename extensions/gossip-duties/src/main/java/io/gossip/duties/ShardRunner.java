package io.gossip.duties;

import io.gossip.InvalidValueException;
import io.gossip.LifecycleException;
import io.gossip.NodeId;
import io.gossip.duties.vote.DutyTimes;
import io.gossip.duties.vote.ShardLease;
import io.gossip.duties.vote.ShardTracker;
import io.gossip.spi.Arguments;
import io.gossip.spi.ModuleNode;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyRecord;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the duties that the application has offered, and calls their {@code begin} and {@code end} on other threads. Unless a method says
 * otherwise, it must be called from a task of the {@link AgentLoop}.
 */
final class ShardRunner {
    /** Names appear in a record twice, as offered and as held, and must fit one value. */
    private static final int MAX_NAMES_LENGTH = 30_000;

    private final ModuleNode node;
    private final AgentLoop loop;
    private final ShardTracker tracker;
    private final DutyTimes times;
    private final DutyProblems problems;
    private final DutyLog log;
    private final CallbackThrottle throttle = new CallbackThrottle();
    /** The offers as the application has made them. Guarded by itself. */
    private final Map<String, Offer> accepted = new HashMap<>();
    /** The same offers once the loop has seen them. */
    private final Map<String, Offer> offers = new TreeMap<>();
    /** The duty that has begun a shard also ends it, whatever is offered in the meantime. */
    private final Map<ShardLease, Running> running = new LinkedHashMap<>();
    /** The shard whose callback each thread is running. */
    private final Map<Thread, ShardLease> callbacks = new ConcurrentHashMap<>();

    private boolean areElectionsClosed;
    private volatile boolean isClosed;

    /**
     * An offered duty.
     *
     * @param shownName its name without the application's prefix
     * @param election the election that it implements, or null
     */
    record Offer(
            String shownName,
            int shards,
            Duty duty,
            @Nullable LeaderElection election) {}

    /** The callbacks of one term. Thread-safe. */
    private record Running(Offer offer, HeldTerm term, AtomicBoolean isEndOwed) {
        void begin() {
            offer.duty.begin(term);
            isEndOwed.set(true);
        }

        /** Calls {@code end} at most once, and only after {@code begin} has returned normally. */
        void end() {
            if (isEndOwed.getAndSet(false)) {
                offer.duty.end(term);
            }
        }
    }

    ShardRunner(
            final ModuleNode node,
            final AgentLoop loop,
            final ShardTracker tracker,
            final DutyTimes times,
            final DutyProblems problems,
            final DutyLog log) {
        this.node = node;
        this.loop = loop;
        this.tracker = tracker;
        this.times = times;
        this.problems = problems;
        this.log = log;
    }

    /** Thread-safe. */
    void offer(final String name, final Offer offer) {
        synchronized (accepted) {
            final Offer previous = accepted.get(name);
            if (previous != null && (previous.election != null || offer.election != null)) {
                throw new LifecycleException(
                        "this member already has an election or a duty of that name: close the election or withdraw the duty first, name='"
                                + name + "'");
            }
            requireRoom(name, offer.shards);
            loop.execute(() -> {
                offers.put(name, offer);
                tracker.offer(name, offer.shards);
                if (areElectionsClosed) {
                    closeElections();
                }
            });
            accepted.put(name, offer);
        }
    }

    private void requireRoom(final String name, final int shards) {
        int totalShards = shards;
        int length = name.getBytes(StandardCharsets.UTF_8).length;
        for (final Map.Entry<String, Offer> other : accepted.entrySet()) {
            if (!other.getKey().equals(name)) {
                totalShards += other.getValue().shards;
                length += other.getKey().getBytes(StandardCharsets.UTF_8).length;
            }
        }
        Arguments.inRange(totalShards, 1, DutyPart.MAX_PARTS, "total parts of all duties");
        if (length > MAX_NAMES_LENGTH) {
            throw new InvalidValueException("the names of this member's duties exceed " + MAX_NAMES_LENGTH
                    + " bytes in total: shorten them, or offer one duty with several shards, duty='" + name
                    + "' duties="
                    + accepted.size() + " length=" + length);
        }
    }

    /** Thread-safe. */
    void withdraw(final String name) {
        synchronized (accepted) {
            loop.execute(() -> {
                offers.remove(name);
                tracker.withdraw(name, loop.nowNs());
            });
            accepted.remove(name);
        }
    }

    /** Withdraws an election, unless the name has been withdrawn or reused since. Thread-safe. */
    void withdraw(final String name, final LeaderElection election) {
        synchronized (accepted) {
            if (accepted.containsKey(name) && accepted.get(name).election == election) {
                withdraw(name);
            }
        }
    }

    /** Thread-safe. */
    void resign(final HeldTerm term) {
        loop.tryExecute(() -> tracker.resign(term.lease(), loop.nowNs()));
    }

    /** Returns the shard whose callback the calling thread is running, or null. Thread-safe. */
    @Nullable
    ShardLease currentCallback() {
        return callbacks.get(Thread.currentThread());
    }

    boolean hasOffers() {
        return !offers.isEmpty();
    }

    /** Lets the elections see the records of the members that are up. */
    void onRecords(final Map<NodeId, DutyRecord> up) {
        for (final Offer offer : offers.values()) {
            if (offer.election != null) {
                offer.election.onRecords(up);
            }
        }
    }

    void begin(final ShardLease shard) {
        final Offer offer = offers.get(shard.part().duty());
        final Runnable start = () -> {
            if (!shard.mayBegin(times, loop.nowNs())) {
                loop.tryExecute(() -> {
                    throttle.onFinished();
                    tracker.onSkipped(shard, loop.nowNs());
                });
                return;
            }
            final Running work = new Running(offer, new HeldTerm(offer.shownName, shard, loop), new AtomicBoolean());
            running.put(shard, work);
            if (offer.shards == 1) {
                log.onLeadershipAcquired(shard);
            }
            call(shard, () -> runBegin(work), hasFailed -> {
                if (hasFailed) {
                    running.remove(shard);
                }
                tracker.onBegun(shard, hasFailed, loop.nowNs());
            });
        };
        throttle.submit(
                new CallbackThrottle.Callback(start, () -> !shard.mayBegin(times, loop.nowNs())), false, loop.nowNs());
    }

    /** Runs on a callback thread. The loop makes no call after a close, so either this method or {@link #close} sees that {@code end} is owed. */
    private void runBegin(final Running work) {
        work.begin();
        if (isClosed) {
            work.end();
        }
    }

    /** An {@code end} waits for a thread only as long as the lease is being renewed. */
    void end(final ShardLease shard) {
        final Running work = running.remove(shard);
        final Runnable start = () -> {
            call(shard, work::end, hasFailed -> tracker.onEnded(shard, loop.nowNs()));
            if (work.offer.shards == 1) {
                log.onLeadershipEnded(shard, shard.isExpiring(times, loop.nowNs()));
            }
        };
        throttle.submit(
                new CallbackThrottle.Callback(start, () -> shard.isExpiring(times, loop.nowNs())), true, loop.nowNs());
    }

    private void call(final ShardLease shard, final Runnable callback, final Consumer<Boolean> onReturn) {
        problems.onCall(shard.part(), loop.nowNs());
        node.runAside(() -> {
            callbacks.put(Thread.currentThread(), shard);
            final Throwable failure = failureOf(callback);
            callbacks.remove(Thread.currentThread());
            if (failure != null) {
                log.onCallbackFailure(shard.part().duty(), failure);
            }
            loop.tryExecute(() -> {
                throttle.onFinished();
                problems.onReturn(shard.part(), failure, loop.nowNs());
                onReturn.accept(failure != null);
            });
        });
    }

    private static @Nullable Throwable failureOf(final Runnable callback) {
        try {
            callback.run();
            return null;
        } catch (final Throwable e) {
            return e;
        }
    }

    void run(final long nowNs) {
        throttle.run(nowNs);
    }

    long dueNs() {
        return throttle.dueNs();
    }

    /** Called after all leases have been invalidated, which makes every waiting callback urgent. */
    void close() {
        isClosed = true;
        throttle.run(loop.nowNs());
        running.forEach((shard, work) -> {
            if (work.isEndOwed.get()) {
                call(shard, work::end, hasFailed -> {});
            }
        });
        closeElections();
    }

    /** Closes the current elections and all later ones. */
    void closeElections() {
        areElectionsClosed = true;
        for (final Offer offer : offers.values()) {
            if (offer.election != null) {
                offer.election.onClosed();
            }
        }
    }
}

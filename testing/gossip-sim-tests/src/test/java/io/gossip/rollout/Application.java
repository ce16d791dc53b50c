package io.gossip.rollout;

import io.gossip.BackPressureException;
import io.gossip.Gossiper;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.StoreKey;
import io.gossip.Topic;
import io.gossip.duties.Duties;
import io.gossip.duties.Duty;
import io.gossip.duties.FencedLock;
import io.gossip.duties.LeaderElection;
import io.gossip.duties.LockAttempt;
import io.gossip.duties.Term;
import io.gossip.services.Instance;
import io.gossip.services.Services;
import io.gossip.sim.VirtualNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/** One process, which keeps writing, publishing, asking, offering a service, working on shards and holding locks. An observer only reads. */
final class Application {
    static final int SHARDS = 8;
    static final Duration HOUR = Duration.ofHours(1);

    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final StoreKey<Long> CLOCK = StoreKey.int64("clock");
    private static final Topic<String> NEWS = Topic.utf8("news");
    private static final Question<String, String> ECHO = Question.utf8("echo");

    final Gossiper node;
    final boolean isObserver;
    final Set<Term> shards = new HashSet<>();
    /** Null for an observer. */
    Duties duties;
    /** Whether the lock that this process never releases has been lost, although the voters accept its lease duration. */
    boolean hasLostLock;

    private final VirtualNode host;
    private final Services services;
    private final BiConsumer<Application, Term> onGrant;
    // When the latest event and the latest answered request were sent, by member.
    private final Map<NodeId, Long> eventsMs = new HashMap<>();
    private final Map<NodeId, Long> answersMs = new HashMap<>();
    private LeaderElection election;
    private CompletableFuture<LockAttempt> ownLock;
    private long sharedLockMs;
    private boolean isWaiting;
    private boolean isStopping;

    Application(final VirtualNode host, final BiConsumer<Application, Term> onGrant) {
        this.host = host;
        this.node = host.gossiper();
        this.isObserver = host.isOnlooker();
        this.services = Services.of(node);
        this.onGrant = onGrant;
    }

    void start() {
        node.messenger().subscribe(NEWS, event -> eventsMs.put(event.from(), Long.parseLong(event.value())));
        if (isObserver) {
            return;
        }
        node.messenger().answer(ECHO, asked -> asked.answer(asked.value()));
        services.offer("billing", 80);
        duties = Duties.of(node);
        election = duties.election("leader");
        duties.offer("orders", SHARDS, new Duty() {
            @Override
            public void begin(final Term term) {
                shards.add(term);
                onGrant.accept(Application.this, term);
            }

            @Override
            public void end(final Term term) {
                shards.remove(term);
            }
        });
        ownLock = acquire(node.nodeId().value());
        work();
    }

    /** Moves the work away. */
    void handOver() {
        isStopping = true;
        if (!isObserver) {
            ownLock().ifPresent(FencedLock::close);
            services.withdraw("billing");
            duties.handOver();
        }
    }

    boolean isWorking() {
        return !isObserver && !isStopping;
    }

    boolean isLeader() {
        return !isObserver && election.isLeader();
    }

    private void work() {
        if (isStopping) {
            return;
        }
        host.runAfter(INTERVAL, this::work);
        node.updateSelf(CLOCK, host.epochMs());
        sendMessages(Long.toString(host.epochMs()));
        if (ownLock.isDone() && !holdsOwnLock()) {
            hasLostLock |= ownLock().isPresent() && !hasLongerLeasesThanAVoter();
            ownLock().ifPresent(FencedLock::close);
            ownLock = acquire(node.nodeId().value());
        }
        if (!isWaiting) {
            isWaiting = true;
            final Object _ = acquire("shared").thenAccept(this::useSharedLock);
        }
    }

    private void sendMessages(final String time) {
        try {
            node.messenger().publish(NEWS, time);
        } catch (final BackPressureException e) {
            // The operator notices if no later event arrives either.
        }
        for (final Instance instance : services.instances("billing")) {
            final Object _ = node.messenger()
                    .ask(instance.node(), ECHO, time, TIMEOUT)
                    .thenAccept(answer -> answersMs.merge(instance.node(), Long.parseLong(answer), Math::max));
        }
    }

    private void useSharedLock(final LockAttempt attempt) {
        isWaiting = false;
        attempt.lock().ifPresent(lock -> {
            sharedLockMs = host.epochMs();
            host.runAfter(Duration.ofMillis(100), lock::close);
        });
    }

    private CompletableFuture<LockAttempt> acquire(final String name) {
        return duties.lock(name, HOUR).acquireAsync(TIMEOUT).thenApply(attempt -> {
            attempt.lock().ifPresent(lock -> onGrant.accept(this, lock));
            return attempt;
        });
    }

    private Optional<FencedLock> ownLock() {
        return ownLock.isDone() ? ownLock.join().lock() : Optional.empty();
    }

    private boolean holdsOwnLock() {
        return ownLock().filter(FencedLock::holds).isPresent();
    }

    private boolean hasLongerLeasesThanAVoter() {
        return host.reportedProblems().stream()
                .anyMatch(problem -> problem.code().equals("duty-times-differ"));
    }

    /** Returns what this process has not received from the working members, or has not been granted, since the given time. */
    List<String> missingSince(final long sinceMs, final List<NodeId> workers) {
        final List<String> missing = new ArrayList<>();
        for (final NodeId worker : workers) {
            if (node.values(CLOCK).getOrDefault(worker, 0L) < sinceMs) {
                missing.add("a write of " + worker);
            }
            if (eventsMs.getOrDefault(worker, 0L) < sinceMs) {
                missing.add("an event of " + worker);
            }
            if (isWorking() && answersMs.getOrDefault(worker, 0L) < sinceMs) {
                missing.add("an answer of " + worker);
            }
        }
        if (!services.instances("billing").stream().map(Instance::node).toList().equals(workers)) {
            missing.add("the current instances");
        }
        if (isWorking() && (!holdsOwnLock() || sharedLockMs < sinceMs) && !hasLongerLeasesThanAVoter()) {
            missing.add("a lock");
        }
        return missing;
    }
}

package io.gossip.simulation;

import io.gossip.GossipStore;
import io.gossip.JournalException;
import io.gossip.MembershipMode;
import io.gossip.Messenger;
import io.gossip.NodeHealth;
import io.gossip.StoreKey;
import io.gossip.Subscription;
import io.gossip.duties.DistributedLock;
import io.gossip.duties.Duties;
import io.gossip.duties.Duty;
import io.gossip.duties.DutyLock;
import io.gossip.duties.LockAttempt;
import io.gossip.duties.Term;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.time.SeededRandom;
import io.gossip.spi.Lane;
import io.gossip.spi.ModuleNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/**
 * Members with duties in virtual time, and the laws that hold for them. Each member has clocks of its own: its monotonic one is up to 1 % off in
 * speed, its wall clock up to five minutes. What a member has it has by its own clock; whether two have it at once is seen from outside.
 */
final class DutyLab {
    /** As often as it is looked at who has what, besides at each begin. */
    private static final Duration STEP = Duration.ofMillis(10);

    private static final StoreKey<byte[]> RECORD = StoreKey.bytes("gossip.duties");

    final VirtualCluster cluster;
    final SeededRandom random;
    /** Of members that start from now on. */
    Duration dutyTime;

    final List<Long> gapsMs = new ArrayList<>();
    final Map<String, Duties> duties = new TreeMap<>();
    /** How long a member's {@code begin} and {@code end} take, by its id. Virtual time has no threads, so the call is delayed instead. */
    final Map<String, Duration> callbackDelays = new HashMap<>();

    private final int parts;
    private final boolean isDurable;
    private final Map<String, byte[]> onDisk = new HashMap<>();
    private final Map<String, Map<Integer, Term>> held = new TreeMap<>();
    private final List<String> breaches = new ArrayList<>();
    private final Map<String, Long> topTerms = new HashMap<>();
    private final Map<Integer, Long> freeSinceMs = new HashMap<>();
    private final Map<Integer, String> last = new HashMap<>();
    int moves;
    /** For all members, from now on. */
    boolean isDiskFull;
    /** How long a write takes. */
    Duration diskTime = Duration.ofMillis(30);
    /** To all disks, those that failed included. */
    int writes;

    DutyLab(final int nodes, final int parts, final Duration dutyTime, final boolean isDurable, final long seed) {
        this.parts = parts;
        this.dutyTime = dutyTime;
        this.isDurable = isDurable;
        this.random = new SeededRandom(seed);
        this.cluster = VirtualCluster.builder()
                .failOnListenerError()
                .nodes(nodes)
                .seed(seed)
                .membershipMode(MembershipMode.MANAGED)
                .link(LinkModel.lan().withLoss(0.01))
                .keepsEvents(false)
                .start();
        for (final VirtualNode node : cluster.nodes()) {
            cluster.stepClock(node.id().value(), Duration.ofMillis(random.nextInt(-300_000, 300_000)));
        }
    }

    /** The machine of a member, whose clock is faster or slower than the true one. */
    private record Drifting(VirtualNode machine, long beginNs, double speed, DutyLab lab) implements ModuleNode {
        @Override
        public GossipStore store() {
            return machine.store();
        }

        @Override
        public Messenger messenger() {
            return machine.messenger();
        }

        @Override
        public long nanoTime() {
            return (long) ((machine.nanoTime() - beginNs) * speed);
        }

        @Override
        public long suspendedTimeNs() {
            return (long) (machine.suspendedTimeNs() * speed);
        }

        @Override
        public long epochMs() {
            return machine.epochMs();
        }

        @Override
        public RandomGenerator random() {
            return machine.random();
        }

        @Override
        public CompletableFuture<Void> durable() {
            return lab.isDurable ? lab.write(machine) : machine.durable();
        }

        @Override
        public void runAfter(final Duration delay, final Runnable task) {
            machine.runAfter(Duration.ofNanos((long) (delay.toNanos() / speed)), task);
        }

        @Override
        public Subscription onNews(final StoreKey<?> key, final Runnable task) {
            return machine.onNews(key, task);
        }

        @Override
        public void runAside(final Runnable task) {
            machine.runAfter(lab.callbackDelays.getOrDefault(machine.id().value(), Duration.ZERO), task);
        }

        @Override
        public void reportProblems(final String source, final List<NodeHealth.Problem> problems) {
            machine.reportProblems(source, problems);
        }
    }

    /** Puts on disk what a member says now. One that dies before that is done has forgotten it. */
    private CompletableFuture<Void> write(final VirtualNode node) {
        writes++;
        final String id = node.id().value();
        final byte[] record = node.store().value(node.id(), RECORD).orElseThrow();
        final CompletableFuture<Void> written = new CompletableFuture<>();
        node.runAfter(diskTime, () -> {
            if (isDiskFull) {
                written.completeExceptionally(new JournalException("disk full"));
            } else {
                onDisk.put(id, record);
                written.complete(null);
            }
        });
        return written;
    }

    /** Begins a life of a member: it offers the duty, and is asked for locks by {@link #lock}. */
    void serve(final String id, final String... voters) {
        final VirtualNode node = cluster.node(id);
        if (onDisk.containsKey(id)) {
            node.store().updateSelf(RECORD, onDisk.get(id));
        }
        held.put(id, new TreeMap<>());
        final double speed = 1 + (random.nextDouble() - 0.5) / 50;
        final Duties own = Duties.of(new Drifting(node, node.nanoTime(), speed, this), dutyTime, voters);
        duties.put(id, own);
        if (parts > 0) {
            own.offer("work", parts, new Work(id, held.get(id)));
        }
    }

    /** Begins a life of a member that confirms, and does nothing itself. */
    void vote(final String id, final String... voters) {
        held.put(id, new TreeMap<>());
        duties.put(id, Duties.of(cluster.node(id), dutyTime, voters));
    }

    long bytes() {
        return cluster.totalTraffic(Lane.BEST_EFFORT).bytesSent()
                + cluster.totalTraffic(Lane.RELIABLE).bytesSent();
    }

    /** What the user's code would do. */
    private final class Work implements Duty {
        private final String id;
        private final Map<Integer, Term> mine;

        Work(final String id, final Map<Integer, Term> mine) {
            this.id = id;
            this.mine = mine;
        }

        @Override
        public void begin(final Term term) {
            onHeld("work", id, term);
            mine.put(term.part(), term);
        }

        @Override
        public void end(final Term term) {
            mine.remove(term.part());
        }
    }

    /** Laws: nobody else has it, and its term is above all before. */
    private void onHeld(final String duty, final String id, final Term term) {
        final String part = duty + '/' + term.part();
        held.forEach((other, theirs) -> theirs.forEach((number, one) -> {
            if (one.duty().equals(duty) && one.part() == term.part() && one.holds() && term.holds()) {
                breach("two have " + part + ": " + other + " " + one + " and " + id + " " + term);
            }
        }));
        final long top = topTerms.getOrDefault(part, 0L);
        if (isDurable && term.number() <= top) {
            breach("the term of " + part + " fell from " + top + " to " + term.number());
        }
        topTerms.put(part, term.number());
    }

    /** Thrown by the next {@link #run}: what a duty throws is its own business. */
    private void breach(final String fact) {
        breaches.add(fact + " elapsed=" + cluster.elapsed());
    }

    /** Requests a lock with random options. The request may be cancelled, and the lock may be extended, released or abandoned. */
    void lock(final String id, final int number) {
        final String name = "lock" + number;
        final Map<Integer, Term> mine = held.get(id);
        final Duration atMost = Duration.ofMillis(random.nextInt(1, 8_000));
        final int fate = random.nextInt(4);
        final Duration after = Duration.ofMillis(random.nextInt(0, 3_000));
        final VirtualNode node = cluster.node(id);
        final DistributedLock plain = duties.get(id).lock(name, atMost);
        final CompletableFuture<LockAttempt> attempt = (random.nextInt(3) == 0 ? plain.reserved() : plain)
                .acquireAsync(random.nextBoolean() ? Duration.ZERO : after);
        final Object _ = attempt.thenAccept(result -> result.lock().ifPresent(lock -> {
            onHeld(name, id, lock);
            mine.put(1_000 + number, lock);
            moves++;
            if (fate < 2) {
                node.runAfter(after, lock::close);
            } else if (fate == 2) {
                node.runAfter(after, () -> {
                    final Object unusedResult = lock.extendAsync(atMost, Duration.ZERO);
                });
            }
        }));
        if (random.nextInt(4) == 0) {
            node.runAfter(Duration.ofNanos(random.nextInt(2_000_000)), () -> attempt.cancel(false));
        }
    }

    /** A member asks for a lock for ever. */
    void take(final String id, final String name, final Duration atLeast, final List<DutyLock> taken) {
        final Object _ = duties.get(id)
                .takeLater(name, Duration.ofDays(1), atLeast)
                .thenAccept(lock -> lock.ifPresent(taken::add));
    }

    /** Its memory is lost, but for what is on disk. */
    void crash(final String id) {
        cluster.crash(id);
        forget(id);
    }

    void restart(final String id, final String... voters) {
        crash(id);
        cluster.restart(id);
        serve(id, voters);
    }

    void forget(final String id) {
        duties.remove(id);
        held.remove(id);
    }

    void run(final Duration span) {
        final long endMs = cluster.elapsed().plus(span).toMillis();
        while (cluster.elapsed().toMillis() < endMs) {
            cluster.run(STEP);
            look();
            if (!breaches.isEmpty()) {
                throw new AssertionError(String.join("\n", breaches));
            }
        }
    }

    private void look() {
        final long nowMs = cluster.elapsed().toMillis();
        for (int part = 0; part < parts; part++) {
            final List<String> holders = holders(part);
            if (holders.size() > 1) {
                breach("two have work/" + part + ": " + holders);
            }
            if (holders.isEmpty()) {
                freeSinceMs.putIfAbsent(part, nowMs);
            } else {
                final Long since = freeSinceMs.remove(part);
                if (since != null) {
                    gapsMs.add(nowMs - since);
                }
                moves += holders.get(0).equals(last.put(part, holders.get(0))) ? 0 : 1;
            }
        }
    }

    /** @return who has a part by its own clock: one at the most */
    List<String> holders(final int part) {
        final List<String> holders = new ArrayList<>();
        held.forEach((id, theirs) -> {
            final Term term = theirs.get(part);
            if (term != null && term.holds()) {
                holders.add(id);
            }
        });
        return holders;
    }

    /** Returns the members whose {@code begin} has been called for a shard and whose {@code end} has not, whatever their leases say. */
    List<String> workers(final int part) {
        return held.keySet().stream()
                .filter(id -> held.get(id).containsKey(part))
                .toList();
    }

    /** @return how many parts a member has */
    int count(final String id) {
        return (int) held.get(id).values().stream().filter(Term::holds).count();
    }

    /** @return parts that nobody has */
    List<Integer> free() {
        final List<Integer> free = new ArrayList<>();
        for (int part = 0; part < parts; part++) {
            if (holders(part).isEmpty()) {
                free.add(part);
            }
        }
        return free;
    }
}

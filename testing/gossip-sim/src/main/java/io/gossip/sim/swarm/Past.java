package io.gossip.sim.swarm;

import io.gossip.ClusterView;
import io.gossip.MembershipMode;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Ages a cluster by the episodes of ordinary operation. The network is healthy between them, so after each change the members must soon see
 * each other, have all writes and events, and count no failure whose time is over. The past ends with the initial ids, {@code n0} and so on,
 * which the workloads rely on. Other members are called {@code p0} and so on.
 */
final class Past {
    private enum Episode {
        ROLLING_RESTART,
        CRASH,
        OUTAGES,
        RESTART_IN_OUTAGE,
        CHANGED_LIMITS,
        // The following ones change the members, which requires OPEN membership.
        ROLLOUT,
        KILL,
        KILL_AND_FORGET,
        SCALING,
        KILLS_AT_MEMORY_LIMIT
    }

    private static final int RETENTION_TIMES = 3;
    private static final Duration OUTAGE = Duration.ofSeconds(10);

    /** Covers the detection of a failure, or the backoff of joins after an outage and the probation of a member that has failed three times. */
    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(20);

    /** A restarted seed whose own seeds are gone waits until another member contacts it. */
    private static final Duration SEED_INTERVAL = Duration.ofSeconds(30);

    /** A member that fails more than three times within this time is damped for longer. */
    private static final Duration FLAP_WINDOW = Duration.ofMinutes(5);

    /** Enough for the event slots and the live keys. */
    private static final int LOW_KEY_LIMIT = 80;

    /** The length of the record of a member that is killed at the memory limit. */
    private static final int LOAD_LENGTH = 220_000;

    private static final int LOW_MEMORY_LIMIT = 1 << 20;

    private final SwarmRun run;
    private final VirtualCluster cluster;
    private final RandomGenerator random;
    private final PastWorkload workload;
    private final boolean isOpen;

    /** The member in the place of each initial one. The first keeps its id and address, because it may be the only seed. */
    private final List<VirtualNode> places;

    /** The time by which each killed member must have stopped counting. */
    private final Map<NodeId, Duration> countsUntil = new HashMap<>();

    private Duration nextOutage = Duration.ZERO;
    private int newIds;

    Past(final SwarmRun run) {
        this.run = run;
        this.cluster = run.cluster();
        this.random = run.random("past");
        this.workload = new PastWorkload(run);
        this.isOpen = run.settings.mode() == MembershipMode.OPEN;
        this.places = new ArrayList<>(run.members());
    }

    void play() {
        final List<Episode> enabled = Stream.of(Episode.values())
                .filter(episode -> isOpen || episode.compareTo(Episode.ROLLOUT) < 0)
                .filter(episode -> episode != Episode.KILLS_AT_MEMORY_LIMIT
                        || run.limits().maxValueLength() >= PastWorkload.LOAD_VALUE_LENGTH)
                .filter(episode -> episode == Episode.ROLLING_RESTART || random.nextInt(3) > 0)
                .toList();
        final Duration retention = run.settings.retentionTime();
        settle();
        while (cluster.elapsed().compareTo(retention.multipliedBy(RETENTION_TIMES)) < 0) {
            playEpisode(Draw.oneOf(random, enabled));
            workload.pass(retention.dividedBy(Draw.oneOf(random, 2, 4, 8, 40)));
            settle();
        }
        restoreIds();
        workload.pass(retention.plus(SETTLE_TIMEOUT));
        workload.pass(nextOutage.minus(cluster.elapsed()));
        TwinComparison.check(run, workload);
        if (isOpen && random.nextBoolean()) {
            // The faults then strike while the tables still hold departed members.
            playEpisode(Episode.ROLLOUT);
            restoreIds();
        }
        settle();
        run.enter(Phase.FAULTS, List.of());
    }

    private void playEpisode(final Episode episode) {
        run.note("episode " + episode);
        final int place = 1 + random.nextInt(places.size() - 1);
        switch (episode) {
            case ROLLING_RESTART -> places.forEach(this::restart);
            case CRASH -> {
                crashAndRestart(places.get(place));
                settle();
            }
            case OUTAGES -> outages(3, () -> {});
            case RESTART_IN_OUTAGE ->
                outages(1, () -> {
                    workload.publish(places.get(0));
                    crashAndRestart(places.get(0));
                });
            case CHANGED_LIMITS -> changeLimits();
            case ROLLOUT -> IntStream.range(1, places.size()).forEach(i -> replace(i, newId()));
            case KILL, KILL_AND_FORGET -> kill(place, episode == Episode.KILL_AND_FORGET);
            case SCALING -> scale();
            case KILLS_AT_MEMORY_LIMIT -> killAtMemoryLimit(place);
        }
    }

    private String newId() {
        return "p" + newIds++;
    }

    private VirtualNode start(final String id) {
        final VirtualNode node = workload.start(id);
        countsUntil.remove(node.id());
        settle();
        return node;
    }

    private void restart(final VirtualNode node) {
        workload.leave(node);
        start(node.id().value());
    }

    private void retire(final VirtualNode node) {
        workload.leave(node);
        run.retired.add(node.id());
    }

    private void replace(final int place, final String id) {
        retire(places.set(place, start(id)));
    }

    private void restoreIds() {
        for (int place = 1; place < places.size(); place++) {
            if (!places.get(place).id().value().equals("n" + place)) {
                replace(place, "n" + place);
            }
        }
    }

    private void crashAndRestart(final VirtualNode node) {
        run.note("crash " + node.id());
        cluster.crash(node.id().value());
        workload.pass(Duration.ofMillis(Draw.oneOf(random, 250, 3_000)));
        workload.start(node.id().value());
    }

    private void scale() {
        final List<VirtualNode> added = new ArrayList<>();
        for (int i = 1 + random.nextInt(3); i > 0; i--) {
            added.add(start(newId()));
        }
        workload.pass(Duration.ofSeconds(random.nextInt(30)));
        added.forEach(this::retire);
    }

    /** Cuts off the last members, which are at most half of all, while everyone writes. */
    private void outages(final int count, final Runnable meanwhile) {
        if (cluster.elapsed().compareTo(nextOutage) < 0) {
            return;
        }
        final String[] island = places.stream()
                .skip(places.size() - 1L - random.nextInt(places.size() / 2))
                .map(node -> node.id().value())
                .toArray(String[]::new);
        for (int i = 0; i < count; i++) {
            run.note("partition " + List.of(island));
            cluster.partition(island);
            meanwhile.run();
            workload.pass(OUTAGE);
            cluster.heal();
            workload.isBusy = true;
            workload.await(workload::findMissing, SETTLE_TIMEOUT);
            workload.isBusy = false;
            workload.pass(OUTAGE);
        }
        nextOutage = cluster.elapsed().plus(FLAP_WINDOW);
    }

    /** Lowers the key limit and raises it again, node by node. A member with the higher limit keeps more tombstones than the lower allows. */
    private void changeLimits() {
        run.nextLimits = run.limits().withMaxKeysPerOwner(LOW_KEY_LIMIT);
        places.forEach(this::restart);
        run.nextLimits = run.limits();
        for (final VirtualNode node : places) {
            restart(node);
            for (int i = 0; i < 2 * LOW_KEY_LIMIT; i++) {
                final StoreKey<Long> key = StoreKey.int64("past/" + i);
                node.store().updateSelf(key, 0L);
                node.store().removeSelf(key);
            }
            workload.write(node);
            settle();
        }
    }

    /** Gives the first member a memory limit that only the live members fit, and kills others until their records exceed it. */
    private void killAtMemoryLimit(final int place) {
        final VirtualNode reader = places.get(0);
        run.nextLimits = run.limits().withMaxMemory(LOW_MEMORY_LIMIT);
        restart(reader);
        run.nextLimits = run.limits();
        for (int loaded = 0; loaded < LOW_MEMORY_LIMIT; loaded += LOAD_LENGTH) {
            workload.load(places.get(place), LOAD_LENGTH);
            settle();
            kill(place, true);
        }
        restart(reader);
    }

    /** A machine dies without closing its connections, and is replaced. A majority must not take that for being cut off. */
    private void kill(final int place, final boolean forgets) {
        final VirtualNode victim = places.get(place);
        final VirtualNode witness = places.get(0);
        final boolean keepsMajority = 2 * (places.size() - 1) > maxQuorumSize();
        run.note("kill " + victim.id());
        cluster.interfaceDown(victim.id().value());
        cluster.crash(victim.id().value());
        run.retired.add(victim.id());
        workload.write(witness);
        final CompletableFuture<Boolean> spread =
                witness.messenger().spread(SETTLE_TIMEOUT).reached(1);
        workload.await(
                () -> run.members().stream()
                        .filter(node -> MembershipCheck.isUp(node.store().view(), victim))
                        .findFirst()
                        .map(node -> node.id() + " still sees " + victim.id() + " as up"),
                SETTLE_TIMEOUT);
        countsUntil.put(victim.id(), cluster.elapsed().plus(run.settings.failureCountsFor()));
        if (keepsMajority) {
            workload.await(
                    () -> Optional.of("spread of " + witness.id() + " is not true, although it has a majority")
                            .filter(text -> !spread.getNow(false)),
                    SETTLE_TIMEOUT);
        }
        cluster.interfaceUp(victim.id().value());
        if (forgets && witness.gossiper().forget(victim.id())) {
            countsUntil.remove(victim.id());
        }
        places.set(place, start(newId()));
    }

    private void settle() {
        workload.await(workload::findMissing, SEED_INTERVAL.plus(SETTLE_TIMEOUT));
        workload.await(
                () -> workload.findMissing().or(workload::findUndelivered).or(this::findWrongQuorum), SETTLE_TIMEOUT);
    }

    private int maxQuorumSize() {
        countsUntil.values().removeIf(end -> end.compareTo(cluster.elapsed()) < 0);
        return Math.max(isOpen ? run.quorum.expectedMembers() : 0, run.members().size() + countsUntil.size());
    }

    private Optional<String> findWrongQuorum() {
        final int maxSize = maxQuorumSize();
        final List<VirtualNode> members = run.members();
        for (final VirtualNode node : members) {
            final ClusterView view = node.store().view();
            if (view.quorum().members() > maxSize) {
                return Optional.of(
                        node.id() + " counts " + view.quorum().members() + " members instead of at most " + maxSize);
            }
            if (2 * members.size() > maxSize && view.selfStatus() != NodeStatus.UP) {
                return Optional.of(
                        node.id() + " is not UP; its quorum is " + view.quorum().explanation());
            }
        }
        return Optional.empty();
    }
}

package io.gossip.simulation;

import io.gossip.NodeHealth;
import io.gossip.duties.DistributedLock;
import io.gossip.duties.Duties;
import io.gossip.duties.FencedLock;
import io.gossip.duties.LockAttempt;
import io.gossip.sim.VirtualCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Members {@code n0}, {@code n1} and so on that use the public lease API in virtual time. The first three are the voters. */
final class LeaseCluster {
    static final List<String> VOTERS = List.of("n0", "n1", "n2");
    static final Duration HOUR = Duration.ofHours(1);

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    final VirtualCluster cluster;
    private final Map<String, Duties> members = new TreeMap<>();

    /** Starts the members and waits until the voters vote. */
    LeaseCluster(final int size, final long seed) {
        cluster = VirtualCluster.builder()
                .failOnListenerError()
                .nodes(size)
                .seed(seed)
                .keepsEvents(false)
                .start();
        cluster.nodes().forEach(node -> open(node.id().value()));
        VOTERS.forEach(this::awaitReady);
    }

    Duties open(final String id) {
        members.put(id, Duties.of(cluster.node(id).gossiper(), "n[0-2]"));
        return duties(id);
    }

    Duties duties(final String id) {
        return members.get(id);
    }

    void run(final long seconds) {
        cluster.run(Duration.ofSeconds(seconds));
    }

    NodeHealth health(final String id) {
        return cluster.node(id).gossiper().health();
    }

    List<String> problems(final String id) {
        return health(id).problems().stream().map(NodeHealth.Problem::code).toList();
    }

    void awaitReady(final String id) {
        cluster.await(id + " is ready", () -> health(id).ready(), TIMEOUT);
    }

    /** Restarts the voters without disks, each as soon as the previous one is ready and up at all others. */
    void restartVotersInTurn() {
        for (final String voter : VOTERS) {
            cluster.leave(voter);
            run(5);
            cluster.restart(voter);
            open(voter);
            cluster.await("all are up", cluster.views()::allSeeTheLive, TIMEOUT);
            awaitReady(voter);
        }
    }

    /** Kills a voter, steps its wall clock while it is down, and waits until it votes again. */
    void restartVoter(final String id, final boolean hasDisk, final Duration clockStep) {
        final VoterDisk disk = VoterDisk.of(cluster.node(id).store());
        cluster.crash(id);
        cluster.stepClock(id, clockStep);
        run(1);
        cluster.restart(id);
        if (hasDisk) {
            disk.loadInto(cluster.node(id).store());
        }
        open(id);
        awaitReady(id);
    }

    /** Kills voters at the same moment, and starts them without disks after the given time. */
    void restartTogether(final List<String> voters, final Duration downtime) {
        voters.forEach(cluster::crash);
        cluster.run(downtime);
        for (final String voter : voters) {
            cluster.restart(voter);
            open(voter);
        }
    }

    <T> T await(final CompletableFuture<T> future) {
        cluster.await("a result", future::isDone, TIMEOUT);
        return future.join();
    }

    FencedLock acquire(final DistributedLock lock) {
        final LockAttempt attempt = await(lock.acquireAsync(Duration.ZERO));
        return attempt.lock().orElseThrow(() -> new AssertionError(attempt));
    }

    /** Makes one attempt, and releases the lock if it succeeds. */
    LockAttempt.Outcome probe(final String id, final String name) {
        final LockAttempt attempt = await(duties(id).lock(name, HOUR).acquireAsync(Duration.ZERO));
        attempt.lock().ifPresent(FencedLock::unlock);
        return attempt.outcome();
    }
}

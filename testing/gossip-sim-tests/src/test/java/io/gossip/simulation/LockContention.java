package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.duties.FencedLock;
import io.gossip.sim.VirtualNode;
import java.time.Duration;
import java.util.Random;

/** Members that hold one lock for 20 ms, again and again. It checks mutual exclusion and the tokens. */
final class LockContention {
    private final LeaseCluster leases;
    private final Random random;
    private FencedLock latest;
    private long grantedMs;
    private long longestGapMs;
    private int grants;
    private int violations;
    private boolean isStopped;

    LockContention(final LeaseCluster leases, final long seed) {
        this.leases = leases;
        this.random = new Random(seed);
        this.grantedMs = leases.cluster.elapsed().toMillis();
    }

    /** Lets a member contend from now on. Its pauses are multiples of 10 ms, so that attempts collide. */
    void contend(final String id, final Duration timeout) {
        if (isStopped) {
            return;
        }
        final VirtualNode node = leases.cluster.node(id);
        final Runnable again = () -> node.runAfter(
                Duration.ofMillis(10L * random.nextInt(2, 11))
                        .minusNanos(leases.cluster.elapsed().toNanos() % 10_000_000),
                () -> contend(id, timeout));
        final Object _ = leases.duties(id)
                .lock("job", LeaseCluster.HOUR)
                .acquireAsync(timeout)
                .thenAccept(attempt -> attempt.lock()
                        .ifPresentOrElse(
                                lock -> {
                                    onGranted(lock);
                                    node.runAfter(Duration.ofMillis(20), () -> {
                                        lock.close();
                                        again.run();
                                    });
                                },
                                again));
    }

    void stop() {
        isStopped = true;
    }

    private void onGranted(final FencedLock lock) {
        if (latest != null && (latest.holds() || latest.fencingToken() >= lock.fencingToken())) {
            violations++;
        }
        latest = lock;
        longestGapMs = longestGapMs();
        grantedMs = leases.cluster.elapsed().toMillis();
        grants++;
    }

    int grants() {
        assertEquals(0, violations, "two holders, or a token that did not rise");
        return grants;
    }

    long longestGapMs() {
        return Math.max(longestGapMs, leases.cluster.elapsed().toMillis() - grantedMs);
    }
}

package io.gossip.gossiper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.AgentMode;
import io.gossip.ClusterDomainState;
import io.gossip.Gossiper;
import io.gossip.QuorumProvider;
import io.gossip.StoreKey;
import io.gossip.duties.Duties;
import io.gossip.duties.FencedLock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks the threads and the process checks, which only a real host has. */
@Timeout(120)
class RealHostTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(45);

    private static void awaitNoThreadOf(final String id) {
        Awaitility.await()
                .atMost(TIMEOUT)
                .until(() -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().equals("gossip-" + id + "-duties")));
    }

    @Test
    void shouldEndTheLeaseThreadWhenAStartingVoterIsClosed() {
        try (Gossiper node = Gossiper.node("starting").transport("udp").build()) {
            node.start();
            Duties.of(node, "starting", "x", "y").election("leader");
        }
        awaitNoThreadOf("starting");
    }

    @Test
    @Tag("long")
    void shouldReportALostLockAndAllowItsUnlockAfterTheNodeIsClosed() throws Exception {
        final CountDownLatch lost = new CountDownLatch(1);
        final Duties duties;
        final FencedLock lock;
        try (Gossiper node = Gossiper.node("holding")
                .transport("udp")
                .leaveAtClose(Duration.ZERO)
                .build()) {
            node.start();
            duties = Duties.of(node, "holding");
            lock = duties.lock("job", Duration.ofHours(1))
                    .tryAcquire(TIMEOUT)
                    .lock()
                    .orElseThrow();
            lock.onLost(lost::countDown);
        }
        assertEquals(1, lost.getCount(), "the lease is still valid");
        lost.await();
        awaitNoThreadOf("holding");
        lock.unlock();
        awaitNoThreadOf("holding");
        duties.close();
    }

    @Test
    void shouldReportDelayedListenersOnAStandbyNode() {
        try (Gossiper node = Gossiper.node("standby")
                .transport("udp")
                .clusterDomain("south")
                .quorumProvider(QuorumProvider.failureDomains())
                .agentMode(AgentMode.INVOKER)
                .listenerExecutor(task -> {
                    throw new RejectedExecutionException();
                })
                .build()) {
            node.updateClusterDomainsActiveMap(Map.of("north", ClusterDomainState.ACTIVE));
            node.start();
            node.watch(StoreKey.utf8("k"), values -> {});
            assertTrue(node.await(
                    store -> node.health().problems().stream()
                            .anyMatch(problem -> problem.code().equals("listeners-delayed")),
                    TIMEOUT));
            assertTrue(node.idleTimeNs() <= Duration.ofMillis(500).toNanos());
        }
    }
}

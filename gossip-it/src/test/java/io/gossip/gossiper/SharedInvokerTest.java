package io.gossip.gossiper;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.AgentMode;
import io.gossip.GossipEvent;
import io.gossip.Gossiper;
import io.gossip.StoreKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** One thread drives three nodes, so that none of them can reply while it waits for another. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SharedInvokerTest {
    private static final StoreKey<String> KEY = StoreKey.utf8("key");
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final List<Gossiper> nodes = new ArrayList<>();
    private final List<GossipEvent> events = new CopyOnWriteArrayList<>();

    @AfterEach
    void closeNodes() {
        nodes.forEach(Gossiper::close);
    }

    /** Returns the node that is to leave. The tolerated pause keeps its leave from ending by the failure of its peers. */
    private Gossiper startCluster() {
        for (int i = 0; i < 3; i++) {
            final Gossiper node = Gossiper.node("n" + i)
                    .transport("udp")
                    .members("n[0-2]")
                    .agentMode(AgentMode.INVOKER)
                    .toleratedPause(LIMIT)
                    .leaveAtClose(Duration.ZERO)
                    .listenerExecutor(Runnable::run)
                    .listener(events::add)
                    .build();
            nodes.add(node);
            node.start();
            final Object _ = node.joinAsync(List.of(nodes.get(0).address()));
        }
        driveUntil(() -> nodes.stream().allMatch(node -> node.view().quorum().up() == 3));
        events.clear();
        return nodes.get(2);
    }

    private void driveUntil(final BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            nodes.forEach(Gossiper::doWork);
            LockSupport.parkNanos(1_000_000);
        }
    }

    @Test
    void shouldGiveUpBeforeAnyMemberFailsWhenNoWriteIsAtStake() {
        final Gossiper leaver = startCluster();

        assertFalse(leaver.stop(Duration.ofHours(1)));

        driveUntil(() ->
                events.stream().filter(GossipEvent.MemberLeft.class::isInstance).count() == 2);
        for (final GossipEvent event : events) {
            assertFalse(event instanceof GossipEvent.MemberFailed, event::toString);
            assertFalse(
                    event instanceof GossipEvent.SelfStatusChanged
                            && !event.node().equals(leaver.nodeId()),
                    event::toString);
        }
    }

    @Test
    void shouldKeepWaitingForSilentPeersWhenAWriteIsAtStake() {
        final Gossiper leaver = startCluster();
        leaver.updateSelf(KEY, "last");

        final CompletableFuture<Boolean> result = CompletableFuture.supplyAsync(() -> leaver.stop(LIMIT));
        assertThrows(
                TimeoutException.class,
                () -> result.get(5 * leaver.gossipInterval().toNanos(), TimeUnit.NANOSECONDS));
        driveUntil(result::isDone);

        assertTrue(result.join());
    }
}

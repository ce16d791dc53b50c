package io.gossip.gossiper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.JoinResult;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.Subscription;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs every step of {@link FromGoExample}, to which docs/from-go.md links. */
@Timeout(120)
@ExtendWith(UdpByDefault.class)
class FromGoExampleTest {
    private static final String ANYWHERE = "127.0.0.1:0";
    private static final NodeId FIRST = NodeId.of("node-1");
    private static final NodeId SECOND = NodeId.of("node-2");
    private static final Duration LONG = Duration.ofSeconds(30);

    @Test
    void shouldFailOverAsThePageSays() {
        try (Gossiper first = FromGoExample.make("node-1", "zone-a", ANYWHERE)) {
            first.addNode(FIRST, NodeStatus.DOWN, true, "zone-a");
            first.addNode(SECOND, NodeStatus.DOWN, true, "zone-b");
            FromGoExample.startWithDomains(first);
            assertTrue(FromGoExample.mustLeave(first, SECOND));

            assertTrue(FromGoExample.failOver(first));

            assertTrue(first.awaitStatus(NodeStatus.UP, LONG));
            assertFalse(FromGoExample.mustLeave(first, SECOND));
        }
    }

    @Test
    void shouldDoWhatThePageSays() throws InterruptedException {
        final BlockingQueue<NodeStatus> statuses = new LinkedBlockingQueue<>();
        final BlockingQueue<NodeId> lost = new LinkedBlockingQueue<>();
        try (Gossiper first = FromGoExample.make("node-1", "zone-a", ANYWHERE);
                Gossiper second = FromGoExample.make("node-2", "zone-a", ANYWHERE);
                Subscription watched = FromGoExample.watch(first, statuses::add, lost::add)) {
            assertEquals(new JoinResult(Set.of(), Map.of(), Set.of()), FromGoExample.start(first));
            assertEquals(
                    Set.of(first.address()),
                    FromGoExample.start(second, first.address()).contacted());
            FromGoExample.declare(first, first.address(), second.address());
            FromGoExample.declare(second, first.address(), second.address());

            assertTrue(FromGoExample.publish(first));
            assertEquals(NodeStatus.UP, statuses.poll(30, TimeUnit.SECONDS));
            assertTrue(second.await(seen -> seen.storeKeys().contains("role"), LONG));
            assertEquals("UP primary", FromGoExample.read(second).get(FIRST));
            assertEquals("UP nothing yet", FromGoExample.read(first).get(SECOND));

            assertTrue(FromGoExample.stop(second));
            assertEquals(SECOND, lost.poll(30, TimeUnit.SECONDS));
            assertEquals(NodeStatus.SUSPECT_NOT_IN_QUORUM, statuses.poll(30, TimeUnit.SECONDS));
            assertEquals("DOWN nothing yet", FromGoExample.read(first).get(SECOND));
            assertEquals(0, watched.droppedCount());
        }
    }
}

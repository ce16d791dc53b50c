package io.gossip.gossiper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.AgentMode;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.NodeUpdate;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests that real nodes log a warning when their status alone would mislead the application. */
@Timeout(120)
@ExtendWith(UdpByDefault.class)
class QuorumWarningsTest {
    private static final Duration LIMIT = Duration.ofSeconds(40);

    private final Logger logger = Logger.getLogger("io.gossip");
    private final Level formerLevel = logger.getLevel();
    private final Queue<String> warnings = new ConcurrentLinkedQueue<>();
    private final Handler handler = new Handler() {
        @Override
        public void publish(final LogRecord line) {
            if (line.getLevel().equals(Level.WARNING)) {
                warnings.add(line.getMessage());
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    @BeforeEach
    void listen() {
        logger.setLevel(Level.WARNING);
        logger.addHandler(handler);
    }

    @AfterEach
    void stopListening() {
        logger.removeHandler(handler);
        logger.setLevel(formerLevel);
    }

    private static GossiperBuilder node(final String id) {
        return Gossiper.node(id).clusterId("warnings").bind("127.0.0.1:0");
    }

    private void awaitWarning(final Gossiper node, final String start, final String setting) {
        final long endNs = System.nanoTime() + LIMIT.toNanos();
        while (warnings.stream().noneMatch(line -> line.startsWith(start) && line.contains(setting))) {
            assertTrue(System.nanoTime() - endNs < 0, warnings::toString);
            node.await(seen -> false, Duration.ofMillis(20));
        }
    }

    @Test
    void shouldNameTheModeWhenAnOpenNodeIsGivenMembers() {
        final NodeUpdate member = new NodeUpdate(Optional.empty(), true, "");
        try (Gossiper node = node("open-1").build()) {
            node.updateCluster(Map.of(NodeId.of("open-1"), member, NodeId.of("open-2"), member));
            node.start();

            assertTrue(node.awaitStatus(NodeStatus.UP, LIMIT));
            assertEquals("declaration-ignored", node.health().problems().get(0).code());
            awaitWarning(node, "declaration ignored, node=open-1", "membershipMode");
        }
    }

    @Test
    void shouldNameTheClusterAndTheSettingWhenAManagedNodeLosesItsQuorum() {
        try (Gossiper node = node("managed-1").members("managed-1").build()) {
            node.start();
            assertTrue(node.awaitStatus(NodeStatus.UP, LIMIT));
            node.addNode(NodeId.of("managed-2"), NodeStatus.DOWN, true, "");

            awaitWarning(node, "quorum lost", "managed-2");
            assertTrue(
                    warnings.stream().anyMatch(line -> line.matches("quorum lost.*GOSSIP_MEMBERS.* cluster=warnings")),
                    warnings::toString);
        }
    }

    /** The application drives the paused node, which therefore stands still between two calls. */
    @Test
    @Tag("long")
    void shouldNameToleratedPauseWhenTheNodeWasDownDuringAPause() {
        try (Gossiper peer = node("peer").build();
                Gossiper paused = node("paused").agentMode(AgentMode.INVOKER).build()) {
            peer.start();
            paused.start(peer.address());
            assertTrue(paused.await(
                    seen -> seen.view().up().size() == 2 && peer.view().up().size() == 2, LIMIT));
            assertTrue(peer.await(seen -> !seen.view().up().contains(paused.nodeId()), LIMIT));

            awaitWarning(paused, "declared down, node=paused", "toleratedPause");
        }
    }
}

package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.InvalidValueException;
import io.gossip.LimitExceededException;
import io.gossip.MembershipMode;
import io.gossip.NodeHealth;
import io.gossip.NodeId;
import io.gossip.NodeUpdate;
import io.gossip.StoreKey;
import io.gossip.Topic;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** A node that looks on: the quorum does not depend on it, and nothing of it is seen. */
class OnlookerTest {
    private static final StoreKey<String> KEY = StoreKey.utf8("key");
    private static final Topic<String> TOPIC = Topic.utf8("topic");
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private VirtualCluster cluster;
    private VirtualNode onlooker;

    @BeforeEach
    void start() {
        cluster = VirtualCluster.builder()
                .nodes("n0", "n1", "n2", "look")
                .onlookers("look")
                .membershipMode(MembershipMode.MANAGED)
                .start();
        onlooker = cluster.node("look");
        cluster.await(
                "all see the members",
                () -> cluster.nodes().stream()
                        .allMatch(node -> node.store().view().quorum().up() == 3),
                LIMIT);
    }

    private static void assertRefused(final Executable write) {
        final String words = assertThrows(LimitExceededException.class, write).getMessage();
        assertTrue(words.startsWith("an onlooker publishes nothing: ") && words.endsWith("nodeId=look"), words);
    }

    @Test
    void shouldRefuseWhateverItWouldPublish() {
        assertRefused(() -> onlooker.store().updateSelf(KEY, "value"));
        assertRefused(() -> onlooker.store().updateSelf(KEY, "value", LIMIT));
        assertRefused(() -> onlooker.store().updateSelf(batch -> batch.put(KEY, "value")));
        assertRefused(() -> onlooker.store().updateSelf(batch -> batch.publish(TOPIC, "value")));
        assertRefused(() -> onlooker.messenger().publish(TOPIC, "value"));
        assertRefused(() -> onlooker.messenger().tell(NodeId.of("n0"), TOPIC, "value"));
        assertFalse(onlooker.store().removeSelf(KEY), "there is nothing to delete");
        assertEquals(0, onlooker.store().localNodeInfo(onlooker.id()).version());
    }

    @Test
    void shouldNotBeReportedAsHidden() {
        cluster.run(LIMIT);
        cluster.nodes()
                .forEach(node -> assertTrue(node.gossiper().health().problems().isEmpty(), node.toString()));
        cluster.crash("look");
        cluster.restart("look");
        cluster.run(LIMIT);
        cluster.nodes()
                .forEach(node -> assertTrue(node.gossiper().health().problems().isEmpty(), node.toString()));
    }

    @Test
    void shouldRefuseToBeDeclaredByItself() {
        final Map<NodeId, NodeUpdate> all = Map.of(onlooker.id(), NodeUpdate.member(onlooker.address()));
        assertThrows(InvalidValueException.class, () -> onlooker.gossiper().updateCluster(all));
        assertEquals(3, onlooker.store().view().quorum().members());
    }

    /** Its quorum would rest on one that has none. */
    @Test
    void shouldBeReportedWhereItIsCounted() {
        final Map<NodeId, NodeUpdate> all = new HashMap<>();
        cluster.nodes().forEach(node -> all.put(node.id(), NodeUpdate.member(node.address())));
        final Gossiper member = cluster.node("n0").gossiper();
        member.updateCluster(all);
        cluster.run(LIMIT);
        assertEquals(
                List.of("onlooker-counts"),
                member.health().problems().stream()
                        .map(NodeHealth.Problem::code)
                        .toList());
        all.remove(onlooker.id());
        member.updateCluster(all);
        cluster.run(LIMIT);
        assertEquals(List.of(), member.health().problems());
    }

    @Test
    void shouldCountForNobody() {
        cluster.partition("n0", "look");
        cluster.run(LIMIT);
        assertFalse(cluster.node("n0").store().view().quorum().inQuorum());
        assertFalse(onlooker.store().view().quorum().inQuorum());
        assertTrue(cluster.node("n1").store().view().quorum().inQuorum());
    }
}

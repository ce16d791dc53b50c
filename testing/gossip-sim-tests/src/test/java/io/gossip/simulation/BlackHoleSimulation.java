package io.gossip.simulation;

import static io.gossip.simulation.Clusters.KEY;
import static io.gossip.simulation.Clusters.settled;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.Messenger;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.Question;
import io.gossip.Topic;
import io.gossip.core.seal.SealKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualClusterBuilder;
import io.gossip.sim.VirtualNode;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Paths silently drop long packets, and all records are too small to reveal that. */
@Tag("long")
class BlackHoleSimulation {
    private static final String PROBLEM = "long-packets-lost";

    /** The UDP payload of an IPv6 packet of 1,280 bytes. */
    private static final int PAYLOAD = 1_232;

    /** Their table exceeds a datagram. */
    private static final int MEMBERS = 30;

    private static void narrowPathsOf(final VirtualCluster cluster, final String id) {
        for (final VirtualNode node : cluster.nodes()) {
            if (!node.id().value().equals(id)) {
                cluster.narrow(id, node.id().value(), PAYLOAD);
                cluster.narrow(node.id().value(), id, PAYLOAD);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLearnAllMembersAndReportThePathWhenTheMemberTableIsDropped(final boolean hasKeys) {
        final VirtualClusterBuilder builder = VirtualCluster.builder().nodes(MEMBERS);
        final VirtualCluster cluster =
                settled(hasKeys ? builder.keys(new SealKey(new byte[SealKey.SECRET_LENGTH]).text()) : builder);
        cluster.nodes().forEach(node -> cluster.write(node.id().value(), KEY, "web"));
        cluster.run(Duration.ofSeconds(5));

        final Gossiper joiner = cluster.add("new").gossiper();
        narrowPathsOf(cluster, "new");

        assertTrue(joiner.awaitRecords(Duration.ofSeconds(5)), "before any check of a path");
        assertEquals(MEMBERS, joiner.values(KEY).size());
        cluster.await(
                "the seed reports it", () -> Problems.codes(cluster, "n0").contains(PROBLEM), Duration.ofSeconds(15));
    }

    /** Neither member has seen the other fail, so neither contacts the other. Only a member table can tell them that both are back. */
    @ParameterizedTest
    @CsvSource({"30, false, 1", "30, true, 1", "5, true, 1", "5, true, 2", "5, true, 3", "5, true, 4"})
    void shouldReuniteTwoMembersWhenEachHasMissedTheReturnOfTheOther(
            final int members, final boolean blocksTcp, final long seed) {
        final VirtualCluster cluster =
                settled(VirtualCluster.builder().nodes(members).seedNodes(1).seed(seed));
        final Runnable repair = () -> {
            cluster.heal();
            for (final String id : List.of("n1", "new")) {
                if (blocksTcp) {
                    blockTcpOf(cluster, id);
                } else {
                    narrowPathsOf(cluster, id);
                }
            }
        };
        cluster.pause("n1");
        cluster.run(Duration.ofSeconds(10));
        cluster.add("new");
        cluster.run(Duration.ofSeconds(5));
        repair.run();
        cluster.partition("new");
        cluster.run(Duration.ofSeconds(20));
        cluster.crash("n1");
        cluster.restart("n1");
        cluster.run(Duration.ofSeconds(20));

        // The first return is too short for n1 to validate the address, and the second falls into the backoff that
        // follows.
        repair.run();
        cluster.cut("n1", "new");
        cluster.await(
                "the first return",
                () -> cluster.node("n0").node().status(NodeId.of("new")) == NodeStatus.UP,
                Duration.ofMinutes(1));
        cluster.partition("new");
        cluster.run(Duration.ofSeconds(3));
        repair.run();

        cluster.await("all see all", cluster.views()::allSeeTheLive, Duration.ofMinutes(2));
    }

    private static void blockTcpOf(final VirtualCluster cluster, final String id) {
        for (final VirtualNode node : cluster.nodes()) {
            if (!node.id().value().equals(id)) {
                cluster.cutStreams(id, node.id().value());
                cluster.cutStreams(node.id().value(), id);
            }
        }
    }

    @Test
    void shouldDeliverABurstToAHealthyMemberWhenAnotherPathHasShortenedTheDatagrams() {
        final VirtualCluster cluster = settled(VirtualCluster.builder().nodes(3));
        final Messenger sender = cluster.node("n0").messenger();
        final String text = "x".repeat(1_250);
        narrowPathsOf(cluster, "n2");
        final var _ = sender.ask(NodeId.of("n2"), Question.utf8("look-up"), text, Duration.ofSeconds(15));
        cluster.await("the report", () -> Problems.codes(cluster, "n0").contains(PROBLEM), Duration.ofSeconds(15));
        final Topic<String> topic = Topic.utf8("note");
        final AtomicInteger received = new AtomicInteger();
        cluster.node("n1").messenger().subscribe(topic, note -> received.incrementAndGet());

        for (int i = 0; i < 100; i++) {
            sender.tell(NodeId.of("n1"), topic, text);
        }
        cluster.run(Duration.ofSeconds(1));

        assertEquals(100, received.get());
    }

    @Test
    void shouldCheckNoPathWhenTheMemberTableArrives() {
        final VirtualCluster cluster = settled(VirtualCluster.builder().nodes(MEMBERS));
        cluster.add("new");
        cluster.run(Duration.ofSeconds(3));
        final long before = cluster.totalTraffic(Lane.RELIABLE).bytesSent();

        cluster.run(Duration.ofSeconds(10));

        assertEquals(before, cluster.totalTraffic(Lane.RELIABLE).bytesSent());
    }

    @ParameterizedTest(name = "{0} members, request of {1} bytes, answer of {2} bytes, TCP model {3}")
    @CsvSource({
        "2, 1250, 2, false",
        "2, 2, 1250, true",
        "2, 5000, 2, true",
        "3, 1250, 2, true",
        "3, 2, 1250, false",
        "3, 2, 5000, true",
        "3, 30000, 30000, false"
    })
    void shouldAnswerAndReportThePathWhenLongRequestsOrAnswersAreDropped(
            final int members, final int requestLength, final int answerLength, final boolean isTcp) {
        final VirtualCluster cluster = settled(VirtualCluster.builder().nodes(members));
        if (isTcp) {
            cluster.network().modelTcp();
        }
        narrowPathsOf(cluster, "n1");
        final Question<String, String> question = Question.utf8("look-up");
        final String answer = "x".repeat(answerLength);
        cluster.node("n1").messenger().answer(question, asked -> asked.answer(answer));

        for (int second = 0; second < 100; second++) {
            final CompletableFuture<String> reply = cluster.node("n0")
                    .messenger()
                    .ask(NodeId.of("n1"), question, "x".repeat(requestLength), Duration.ofSeconds(5));
            cluster.run(Duration.ofSeconds(1));
            if (second >= 30) {
                assertTrue(answer.equals(reply.getNow(null)), "second " + second);
            }
        }

        assertTrue(Problems.text(cluster, requestLength > answerLength ? "n0" : "n1", PROBLEM)
                .contains("MTU"));
    }
}

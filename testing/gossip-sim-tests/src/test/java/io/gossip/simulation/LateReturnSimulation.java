package io.gossip.simulation;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Generation;
import io.gossip.GossipEvent;
import io.gossip.MembershipMode;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.Question;
import io.gossip.Retention;
import io.gossip.StoreKey;
import io.gossip.Topic;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Members return from a partition after both sides have removed each other. */
class LateReturnSimulation {
    private static final StoreKey<String> KEY = StoreKey.utf8("value");
    private static final Duration REAP_AFTER = ofMinutes(1);

    private static VirtualCluster start(final MembershipMode mode, final long seed) {
        final VirtualCluster cluster = Clusters.settled(VirtualCluster.builder()
                .nodes(5)
                .seed(seed)
                .membershipMode(mode)
                .configure(config -> config.retention(new Retention(REAP_AFTER, ofMinutes(60), ofMinutes(1)))));
        cluster.nodes().forEach(node -> node.store().updateSelf(KEY, "before"));
        cluster.run(ofSeconds(5));
        return cluster;
    }

    /** An application may fence a removed generation for good, also on the side that was cut off. */
    @ParameterizedTest
    @CsvSource({"OPEN, 1", "OPEN, 2", "MANAGED, 1", "MANAGED, 2"})
    void shouldAdmitRemovedMembersOnlyInNewGenerations(final MembershipMode mode, final int cutOff) {
        for (final long seed : Seeds.dear(8)) {
            final VirtualCluster cluster = start(mode, seed);
            cluster.partition(cutOff == 1 ? new String[] {"n4"} : new String[] {"n3", "n4"});
            cluster.run(REAP_AFTER.multipliedBy(2));
            assertTrue(cluster.node("n4").store().value(NodeId.of("n0"), KEY).isEmpty());
            cluster.write("n0", KEY, "after");

            cluster.heal();
            cluster.run(ofSeconds(60));

            for (final VirtualNode node : cluster.nodes()) {
                assertEquals(NodeStatus.UP, node.store().selfStatus(), "seed=" + seed);
                assertNoRemovedGenerationReturns(node, seed);
            }
            assertTrue(cluster.views().allSeeTheLive() && cluster.views().allHold("n0", KEY, "after"));
            assertTrue(cluster.views().allHold("n4", KEY, "before"));
        }
    }

    private static void assertNoRemovedGenerationReturns(final VirtualNode node, final long seed) {
        final Map<NodeId, Generation> removed = new HashMap<>();
        for (final var seen : node.events()) {
            if (seen.event() instanceof GossipEvent.MemberRemoved event) {
                removed.put(event.node(), event.generation());
            } else if (seen.event() instanceof GossipEvent.MemberJoined event) {
                assertNotEquals(removed.get(event.node()), event.incarnation().generation(), "seed=" + seed);
            }
        }
        assertFalse(removed.isEmpty());
    }

    @Test
    void shouldDeliverEachEventOnceOnTheReturningNode() {
        final VirtualCluster cluster = start(MembershipMode.OPEN, 1);
        final Topic<Long> topic = Topic.int64("numbers");
        final List<Long> received = new ArrayList<>();
        cluster.node("n4").messenger().subscribe(topic, message -> received.add(message.value()));

        for (long number = 0; number < 24; number++) {
            if (number == 3) {
                cluster.partition("n4");
            } else if (number == 15) {
                assertTrue(
                        cluster.node("n4").store().value(NodeId.of("n0"), KEY).isEmpty());
                cluster.heal();
            }
            cluster.node("n0").messenger().publish(topic, number);
            cluster.run(ofSeconds(10));
        }

        assertEquals(LongStream.range(0, 24).boxed().toList(), received);
    }

    @ParameterizedTest
    @CsvSource({"n0, n4", "n4, n0"})
    void shouldAnswerRequestsAfterTheReturn(final String caller, final String callee) {
        final VirtualCluster cluster = start(MembershipMode.OPEN, 1);
        final Question<String, String> echo = Question.utf8("echo");
        cluster.node(callee).messenger().answer(echo, asked -> asked.answer(asked.value()));

        for (final String text : List.of("before", "after", "after the second return")) {
            final CompletableFuture<String> answer =
                    cluster.node(caller).messenger().ask(NodeId.of(callee), echo, text, ofSeconds(1));
            cluster.run(ofSeconds(1));
            assertEquals(text, answer.getNow(null));
            cluster.partition("n4");
            cluster.run(REAP_AFTER.multipliedBy(2));
            cluster.heal();
            cluster.run(ofSeconds(60));
        }
    }

    @Test
    void shouldNotBringBackAMemberThatHasDiedMeanwhile() {
        final VirtualCluster cluster = start(MembershipMode.OPEN, 1);
        cluster.partition("n4");
        cluster.run(REAP_AFTER.multipliedBy(2));
        final int earlierEvents = cluster.events("n4").size();
        // The others list n3 as alive for as long as they are paused.
        List.of("n0", "n1", "n2").forEach(cluster::pause);
        cluster.pause("n3");
        cluster.heal();
        cluster.run(ofSeconds(40));
        List.of("n0", "n1", "n2").forEach(cluster::resume);

        cluster.run(ofSeconds(60));

        assertTrue(cluster.views().allSeeTheLive());
        assertFalse(cluster.events("n4").stream()
                .skip(earlierEvents)
                .anyMatch(seen -> seen.event() instanceof GossipEvent.MemberJoined joined
                        && joined.node().value().equals("n3")));
    }
}

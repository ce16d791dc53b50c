package io.gossip.simulation;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Message;
import io.gossip.MessageListener;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.Retention;
import io.gossip.Topic;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A joiner is paused or cut off before it has a publisher's record. */
class PausedJoinerSimulation {
    private static final Topic<String> TOPIC = Topic.utf8("topic");

    private final List<String> calls = new ArrayList<>();

    private void addJoiner(final VirtualCluster cluster) {
        subscribe(cluster.add("joiner"));
    }

    private void subscribe(final VirtualNode joiner) {
        joiner.messenger().subscribe(TOPIC, new MessageListener<>() {
            @Override
            public void onMessage(final Message<String> message) {
                calls.add(message.value());
            }

            @Override
            public void onMissed(final NodeId from, final long atMost) {
                calls.add("missed " + atMost);
            }
        });
    }

    @Test
    void shouldReportEventsThatWereClearedDuringThePause() {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(1)
                .link(LinkModel.fixed(ofMillis(20)))
                .start();
        addJoiner(cluster);
        final VirtualNode seed = cluster.node("n0");
        cluster.await("the admission", () -> seed.node().status(NodeId.of("joiner")) == NodeStatus.UP, ofSeconds(1));
        cluster.pause("joiner");
        cluster.run(ofMillis(50));
        cluster.partition("joiner");
        seed.messenger().publish(TOPIC, "lost");
        cluster.run(ofSeconds(70));

        cluster.heal();
        cluster.resume("joiner");
        cluster.run(ofSeconds(10));

        assertEquals(List.of("missed 1"), calls);
    }

    @Test
    void shouldReportEventsThatWereClearedAfterTheReplyToAJoinRequestWasLost() {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(1)
                .link(LinkModel.fixed(ofMillis(20)))
                .start();
        final VirtualNode seed = cluster.node("n0");
        seed.messenger().publish(TOPIC, "earlier");
        cluster.run(ofSeconds(5));
        addJoiner(cluster);
        cluster.await("the admission", () -> seed.node().status(NodeId.of("joiner")) == NodeStatus.UP, ofSeconds(1));
        cluster.partition("joiner");
        seed.messenger().publish(TOPIC, "lost");
        cluster.run(ofSeconds(70));

        cluster.heal();
        cluster.run(ofSeconds(30));
        seed.messenger().publish(TOPIC, "later");
        cluster.run(ofSeconds(1));

        assertEquals(List.of("missed 1", "later"), calls);
    }

    @Test
    void shouldSkipEarlierEventsWhenThePauseOutlastsTheRetention() {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(1)
                .link(LinkModel.fixed(ofMillis(20)))
                .configure(config -> config.retention(new Retention(ofSeconds(10), ofSeconds(10), ofSeconds(10))))
                .start();
        cluster.node("n0").messenger().publish(TOPIC, "earlier");
        cluster.run(ofSeconds(5));
        addJoiner(cluster);
        cluster.await("the join", cluster.views()::allSeeTheLive, ofSeconds(1));
        cluster.pause("joiner");
        cluster.run(ofSeconds(11));

        cluster.resume("joiner");
        cluster.run(ofSeconds(10));
        cluster.node("n0").messenger().publish(TOPIC, "later");
        cluster.run(ofSeconds(1));

        assertEquals(List.of("later"), calls);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1_000})
    void shouldNotReportEventsThatWereClearedBeforeALateJoin(final int earlyPauseMillis) {
        final VirtualCluster cluster =
                VirtualCluster.builder().nodes(3).seedNodes(1).start();
        cluster.node("n2").messenger().publish(TOPIC, "earlier");
        cluster.run(ofSeconds(90));
        addJoiner(cluster);
        cluster.partition("joiner");
        cluster.run(ofMillis(100));
        cluster.pause("joiner");
        cluster.run(ofMillis(earlyPauseMillis));
        cluster.resume("joiner");
        cluster.run(ofMillis(2_900 - earlyPauseMillis));
        cluster.heal();
        cluster.pause("n2");
        cluster.run(ofSeconds(6));
        cluster.resume("n2");
        cluster.run(ofSeconds(10));

        cluster.node("n2").messenger().publish(TOPIC, "later");
        cluster.run(ofSeconds(1));
        assertEquals(List.of("later"), calls);
    }

    @Test
    void shouldNotHoldBackNewEventsWhileAskingAboutClearedOnes() {
        final VirtualCluster cluster = startLateJoin();
        cluster.pause("n2");
        cluster.heal();
        awaitAdmission(cluster);
        cluster.run(ofSeconds(2));
        cluster.resume("n2");

        for (int i = 0; i < 900; i++) {
            cluster.node("n2").messenger().publish(TOPIC, "later");
            cluster.run(ofMillis(3));
        }
        cluster.run(ofSeconds(5));

        assertEquals(Collections.nCopies(900, "later"), calls);
    }

    @Test
    void shouldNotReportClearedEventsOfAPublisherThatRestartsDuringALateJoin() {
        final VirtualCluster cluster = startLateJoin();
        cluster.heal();
        awaitAdmission(cluster);
        cluster.crash("n2");
        cluster.run(ofMillis(500));

        cluster.restart("n2");
        cluster.run(ofSeconds(15));

        assertEquals(List.of("missed 0"), calls);
    }

    /** After the step of its clock, the joiner must renew its generation in order to join. */
    @Test
    void shouldNotReportEventsThatWereClearedBeforeALateJoinWithARenewal() {
        final VirtualCluster cluster =
                VirtualCluster.builder().nodes(3).seedNodes(1).start();
        final VirtualNode joiner = cluster.add("joiner");
        cluster.run(ofSeconds(2));
        cluster.crash("joiner");
        cluster.run(ofSeconds(20));
        cluster.stepClock("joiner", ofHours(-1));
        cluster.restart("joiner");
        cluster.partition("joiner");
        subscribe(joiner);
        cluster.run(ofSeconds(2));
        cluster.node("n2").messenger().publish(TOPIC, "earlier");
        cluster.run(ofSeconds(65));

        cluster.heal();
        cluster.run(ofSeconds(30));
        cluster.node("n2").messenger().publish(TOPIC, "later");
        cluster.run(ofSeconds(1));

        assertEquals(List.of("later"), calls);
    }

    /** Returns a cluster in which {@code n2} has cleared an event, and a joiner has been cut off since its start. */
    private VirtualCluster startLateJoin() {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(3)
                .seedNodes(1)
                .link(LinkModel.fixed(ofMillis(1)))
                .start();
        cluster.node("n2").messenger().publish(TOPIC, "earlier");
        cluster.run(ofSeconds(65));
        addJoiner(cluster);
        cluster.partition("joiner");
        cluster.run(ofSeconds(2));
        return cluster;
    }

    private static void awaitAdmission(final VirtualCluster cluster) {
        cluster.await(
                "the admission",
                () -> cluster.node("n0").node().status(NodeId.of("joiner")) == NodeStatus.UP,
                ofSeconds(10));
    }
}

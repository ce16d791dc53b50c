package io.gossip.simulation;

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
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A joiner is paused or cut off before it has a publisher's record. */
class PausedJoinerSimulation {
    private static final Topic<String> TOPIC = Topic.utf8("topic");

    private final List<String> calls = new ArrayList<>();

    private void addJoiner(final VirtualCluster cluster) {
        cluster.add("joiner").messenger().subscribe(TOPIC, new MessageListener<>() {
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
}

package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Message;
import io.gossip.MessageListener;
import io.gossip.NodeId;
import io.gossip.Topic;
import io.gossip.sim.VirtualCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The publisher {@code n1} restarts, and the subscriber {@code n2} learns whether it may have missed events. */
class PublisherRestartSimulation {
    private static final Topic<String> TOPIC = Topic.utf8("stale");
    private static final String MISSED = "missed 0 of n1";

    private final VirtualCluster cluster =
            VirtualCluster.builder().nodes(4).seed(1).start();
    private final List<String> calls = new ArrayList<>();

    PublisherRestartSimulation() {
        run(5);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReportALostEventOnceAndAtOnce(final boolean hasEarlierEvent) {
        subscribe("n2");
        if (hasEarlierEvent) {
            publish("earlier");
            calls.clear();
        }
        cluster.partition("n2");
        run(5);
        publish("lost");
        leave();
        restart();
        cluster.heal();
        run(20);
        assertEquals(List.of(MISSED), calls);

        publish("later");
        assertEquals(List.of(MISSED, "later"), calls);
    }

    @Test
    void shouldReportTheRestartOnlyBeforeTheNextEventWhenTheLeaveWasConfirmed() {
        subscribe("n2");
        publish("earlier");
        leave();
        restart();
        assertEquals(List.of("earlier"), calls);

        publish("later");
        assertEquals(List.of("earlier", MISSED, "later"), calls);
    }

    @Test
    void shouldReportNothingWhenTheSubscriptionOrTheJoinFollowsTheLeave() {
        leave();
        subscribe("n2");
        cluster.add("joiner");
        subscribe("joiner");
        run(5);
        restart();

        assertEquals(List.of(), calls);
    }

    @Test
    void shouldReportAProcessThatCameAndWentDuringAPartition() {
        subscribe("n2");
        leave();
        cluster.partition("n2");
        restart();
        publish("lost");
        leave();
        restart();
        cluster.heal();
        run(20);

        assertEquals(List.of(MISSED), calls);
    }

    private void subscribe(final String id) {
        cluster.node(id).messenger().subscribe(TOPIC, new MessageListener<>() {
            @Override
            public void onMessage(final Message<String> message) {
                calls.add(message.value());
            }

            @Override
            public void onMissed(final NodeId from, final long atMost) {
                calls.add("missed " + atMost + " of " + from);
            }
        });
    }

    private void publish(final String value) {
        cluster.node("n1").messenger().publish(TOPIC, value);
        run(1);
    }

    private void leave() {
        cluster.leave("n1");
        run(3);
    }

    private void restart() {
        cluster.restart("n1");
        run(3);
    }

    private void run(final int seconds) {
        cluster.run(Duration.ofSeconds(seconds));
    }
}

package io.gossip.simulation;

import io.gossip.MembershipMode;
import io.gossip.Message;
import io.gossip.MessageListener;
import io.gossip.NodeId;
import io.gossip.Retention;
import io.gossip.Topic;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A cluster with one topic, for the tests of which events a joining node receives. */
abstract class JoinEventsFixture {
    static final Topic<String> TOPIC = Topic.utf8("topic");
    static final Duration LIMIT = Duration.ofSeconds(10);

    Retention usualRetention = Retention.defaults();
    VirtualCluster cluster;

    /** Records each event as its value, marks earlier ones, and records each call of {@code onMissed}. */
    static final class Log implements MessageListener<String> {
        final List<String> lines = new ArrayList<>();

        @Override
        public void onMessage(final Message<String> message) {
            lines.add((message.isEarlier() ? "earlier " : "") + message.value());
        }

        @Override
        public void onMissed(final NodeId from, final long atMost) {
            lines.add("missed " + atMost);
        }
    }

    void start(final int size, final LinkModel link, final long seed) {
        cluster = VirtualCluster.builder()
                .nodes(size)
                .seedNodes(1)
                .seed(seed)
                .link(link)
                .checkInterval(Duration.ofNanos(100_000))
                .membershipMode(MembershipMode.OPEN)
                .configure(node -> node.retention(usualRetention))
                .start();
        cluster.run(Duration.ofSeconds(15));
    }

    static Log subscribe(final VirtualNode node) {
        final Log log = new Log();
        node.messenger().subscribe(TOPIC, log);
        return log;
    }

    void publish(final String id, final String value) {
        cluster.node(id).messenger().publish(TOPIC, value);
    }

    boolean seesUp(final String observer, final String id) {
        return cluster.node(observer).node().status(NodeId.of(id)).countsAsUp();
    }
}

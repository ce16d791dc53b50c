package io.gossip.core.shell.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.GossipEvent;
import io.gossip.MembershipMode;
import io.gossip.NodeStatus;
import io.gossip.core.counters.NodeCounters;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Heard;
import io.gossip.core.fixture.Packets;
import io.gossip.core.fixture.Parts;
import io.gossip.core.fixture.RecordingTransport;
import io.gossip.core.node.Gate;
import io.gossip.core.node.NodeMemory;
import io.gossip.core.shell.monitoring.CountedFailures;
import io.gossip.core.shell.system.Surroundings;
import io.gossip.core.wire.JoinRequest;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A node whose machine was suspended forgets the others before it says a word, if they may have forgotten the departed. */
class SuspendedAgentTest implements NodeAgent.Observer {
    private final RecordingTransport transport = new RecordingTransport(Cluster.address(0));
    private final Random random = new Random(5);
    private final NodeMemory memory = NodeMemory.create(
            Cluster.config(0).membershipMode(MembershipMode.OPEN).build(),
            1_000,
            Cluster.address(0),
            random,
            () -> 1_000_000);
    private long suspendedNs;
    private final NodeAgent agent = new NodeAgent(
            memory,
            Gate.alwaysOpen(transport),
            random,
            new Surroundings(() -> 7, () -> 1_000_000, now -> suspendedNs, Random::new),
            Optional.empty(),
            CountedFailures.ofCycles(Cluster.id(0), new NodeCounters()),
            this);

    @Override
    public void onEvent(final GossipEvent event) {}

    @Override
    public void onCycle(final long nowNs) {}

    @Override
    public void onProgress() {}

    @Override
    public void onEnd() {}

    private int membersAfterSuspend(final Duration span) {
        suspendedNs = span.toNanos();
        agent.cycle();
        suspendedNs = 0;
        return memory.store().view().members().size();
    }

    /** Nobody is a member before it has answered where it says it is. */
    private void answerPing(final Parts asked) {
        final Heard.Ping ping = Packets.all(transport.take(), Heard.Ping.class).get(0);
        asked.outbox.packet().tryAck(ping.sequence(), Cluster.inc(Cluster.FIRST_COUNTER, 0), 0, 0, NodeStatus.UP);
        asked.outbox.send(Lane.BEST_EFFORT, Cluster.address(0));
        asked.transport.take().forEach(transport::arrive);
    }

    @Test
    void shouldStartOverWhenSuspendedForLongerThanOthersRemember() {
        agent.start(7, List.of());
        final Parts other = new Parts(1, 1);
        other.outbox
                .packet()
                .tryJoin(new JoinRequest(
                        1,
                        Cluster.id(1),
                        Cluster.address(1),
                        Cluster.inc(Cluster.FIRST_COUNTER, 0),
                        0,
                        "orders",
                        "v1"));
        other.outbox.send(Lane.BEST_EFFORT, Cluster.address(0));
        other.transport.take().forEach(transport::arrive);
        agent.cycle();
        answerPing(other);
        assertEquals(2, membersAfterSuspend(Duration.ZERO));
        assertEquals(2, membersAfterSuspend(Duration.ofHours(23)));
        assertEquals(1, membersAfterSuspend(Duration.ofHours(25)));
    }
}

package io.gossip.core.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.ClusterDomainState;
import io.gossip.GossipEvent;
import io.gossip.NodeConfig;
import io.gossip.NodeStatus;
import io.gossip.QuorumProvider;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.RecordingTransport;
import io.gossip.spi.Transport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The transitions between the states of one {@link GossipNode}, when errors and listeners interfere with them. */
class NodeStatesTest {
    private static final int MAX_CYCLES = 1_000;

    private final RecordingTransport transport = new RecordingTransport(Cluster.address(0));
    private final List<GossipEvent> events = new ArrayList<>();
    private final GossipNode node;
    private boolean isOpen;
    private boolean isHeapFull;
    private long nowNs;

    NodeStatesTest() {
        final NodeConfig config = Cluster.config(0)
                .intervals(Cluster.intervals().withQuorumTimeout(Duration.ofSeconds(1)))
                .quorumProvider(QuorumProvider.failureDomains())
                .clusterDomain("a")
                .build();
        final NodeMemory memory = NodeMemory.create(config, 1, Cluster.address(0), new Random(1), this::wallClockMs);
        node = GossipNode.create(memory, new TestGate(), new Random(2), events::add, () -> {});
    }

    private long wallClockMs() {
        if (isHeapFull) {
            throw new OutOfMemoryError("simulated");
        }
        return nowNs / Cluster.MS;
    }

    private void setDomain(final ClusterDomainState state) {
        node.updateClusterDomainsActiveMap(Map.of("a", state));
    }

    private void cycle() {
        nowNs += 10 * Cluster.MS;
        node.doWork(nowNs);
    }

    /** Withdraws the node while a ping is always in progress, and runs an action when the withdrawal aborts one. */
    private void withdraw(final Runnable onAborted) {
        setDomain(ClusterDomainState.ACTIVE);
        node.start(nowNs, List.of());
        setDomain(ClusterDomainState.INACTIVE);
        for (int i = 0; i < MAX_CYCLES && node.takesPart(); i++) {
            node.ping(Cluster.id(1), Cluster.address(1), new AbortListener(onAborted), nowNs);
            cycle();
        }
    }

    @Test
    void shouldIgnoreAddressesThatAreFoundBeforeTheStart() {
        setDomain(ClusterDomainState.ACTIVE);
        node.found(Set.of(Cluster.address(1)), nowNs);
        node.start(nowNs, List.of());
        cycle();
        assertEquals(List.of(), transport.take());

        node.found(Set.of(Cluster.address(1)), nowNs);
        cycle();
        assertFalse(transport.take().isEmpty());
    }

    @Test
    void shouldStayOfflineAndRetryWhenGoingOnlineFailsHalfway() {
        setDomain(ClusterDomainState.INACTIVE);
        node.start(nowNs, List.of());
        setDomain(ClusterDomainState.ACTIVE);
        isHeapFull = true;
        assertThrows(OutOfMemoryError.class, this::cycle);
        isHeapFull = false;
        assertFalse(isOpen);
        assertFalse(node.takesPart());
        assertEquals(NodeStatus.NOT_IN_QUORUM, node.store().selfStatus());

        cycle();
        assertTrue(isOpen);
        assertTrue(node.takesPart());
    }

    @Test
    void shouldRetryAWithdrawalThatFailsHalfway() {
        final boolean[] hasThrown = {false};
        assertThrows(
                OutOfMemoryError.class,
                () -> withdraw(() -> {
                    if (!hasThrown[0]) {
                        hasThrown[0] = true;
                        throw new OutOfMemoryError("simulated");
                    }
                }));
        events.clear();
        cycle();
        assertFalse(isOpen);
        assertFalse(node.takesPart());
        assertTrue(events.stream().anyMatch(GossipEvent.Snapshot.class::isInstance), events.toString());
    }

    @Test
    void shouldStayStoppedWhenAListenerStopsTheNodeDuringAWithdrawal() {
        withdraw(node::stop);
        assertTrue(node.isStopped());
    }

    private record AbortListener(Runnable onAborted) implements PingListener {
        @Override
        public void onAnswer(final long roundTripNs) {}

        @Override
        public void onFailure(final String fact) {}

        @Override
        public void onAbandoned(final String fact) {
            onAborted.run();
        }
    }

    private final class TestGate implements Gate {
        @Override
        public Transport transport() {
            return transport;
        }

        @Override
        public void open() {
            isOpen = true;
        }

        @Override
        public void shut() {
            isOpen = false;
        }

        @Override
        public boolean isOpen() {
            return isOpen;
        }
    }
}

package io.gossip.core.shell.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gossip.AgentMode;
import io.gossip.Gossiper;
import io.gossip.MembershipMode;
import io.gossip.NodeConfig;
import io.gossip.NodeHealth;
import io.gossip.NodeUpdate;
import io.gossip.QuorumMembership;
import io.gossip.QuorumProvider;
import io.gossip.QuorumStatus;
import io.gossip.core.counters.NodeCounters;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.RecordingTransport;
import io.gossip.core.node.GossipNode;
import io.gossip.core.node.NodeMemory;
import io.gossip.core.shell.monitoring.CountedFailures;
import io.gossip.core.shell.system.Surroundings;
import io.gossip.core.shell.transport.TransportGate;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** How a node does in each phase, in virtual time and on one thread. */
class HealthCheckTest {
    private static final String READY = "Ready.";

    private final Surroundings surroundings =
            new Surroundings(this::nowNs, () -> 1_000_000, suspended -> 0, Random::new);
    private final RecordingTransport transport = new RecordingTransport(Cluster.address(0));
    private final Lifecycle lifecycle =
            new Lifecycle(NodeConfig.builder(Cluster.id(0)).build());
    private long nowNs = -5_000 * Cluster.MS;
    private GossipNode node;
    private NodeAgent agent;
    private Run opened;

    private long nowNs() {
        return nowNs;
    }

    private HealthCheck create(final AgentMode mode, final QuorumProvider provider) {
        final Gossiper model = Gossiper.builder()
                .nodeId(Cluster.id(0))
                .membershipMode(MembershipMode.OPEN)
                .quorumProvider(provider)
                .agentMode(mode)
                .build();
        model.close();
        final NodeMemory memory = NodeMemory.create(
                model.configuration().node(), 1, Cluster.address(0), new Random(1), surroundings.wallClock());
        node = GossipNode.create(memory, transport, new Random(2), event -> {}, transport::wakeup);
        final NodeCounters counters = new NodeCounters();
        // One that is open belongs to the test, and is not closed.
        final TransportGate gate = new TransportGate(() -> transport, Cluster.address(0));
        agent = new NodeAgent(
                node,
                gate,
                surroundings,
                new Doorbell(transport),
                CountedFailures.ofCycles(Cluster.id(0), counters),
                new Unheard());
        opened = new Run(gate, new Driver(Cluster.id(0), agent, mode == AgentMode.OWN_THREAD));
        return new HealthCheck(model.configuration(), lifecycle, memory);
    }

    private record Unheard() implements NodeAgent.Effects {
        @Override
        public void onCycle(final long cycleNs) {}

        @Override
        public void onProgress() {}

        @Override
        public void onEnd() {}
    }

    private static HealthCheck assertSays(final String summary, final boolean isLive, final HealthCheck check) {
        assertEquals(new NodeHealth(isLive, summary.equals(READY), summary, List.of()), check.get());
        return check;
    }

    /** The thread that is made does nothing for it: the test drives the agent. */
    private void start() {
        start(new Thread(() -> {
            while (!Thread.interrupted()) {
                LockSupport.park();
            }
        }));
    }

    private void start(final Thread thread) {
        thread.setDaemon(true);
        lifecycle.start(
                () -> {
                    node.start(nowNs, List.of());
                    return opened;
                },
                task -> thread);
        agent.cycle();
    }

    @Test
    void shouldBeLiveAndNotReadyUnlessItRuns() {
        final HealthCheck check = create(AgentMode.INVOKER, QuorumProvider.majority());
        assertSays("Not ready: this node has not been started; call start.", true, check);
        lifecycle.start(
                () -> {
                    assertSays("Not ready: this node is being started; wait until start returns.", true, check);
                    node.start(nowNs, List.of());
                    return opened;
                },
                Thread::new);
        agent.cycle();
        assertSays(READY, true, check);
        lifecycle.endStop(lifecycle.beginStop());
        assertSays("Not ready: this node has stopped; call start to run it again.", true, check);
        lifecycle.close();
        assertSays("Not ready: this node is closed; build another one.", true, check);
    }

    @Test
    void shouldNotBeLiveOnceItsThreadHasNotTurnedForFiveSeconds() {
        final HealthCheck check = create(AgentMode.OWN_THREAD, QuorumProvider.majority());
        start();
        nowNs += HealthCheck.STALL_TIMEOUT_NS;
        assertSays(READY, true, check);
        nowNs += 1_000 * Cluster.MS;
        assertSays(
                "Not ready: the thread of this node has not run for 6 s; take a thread dump, which"
                        + " shows what blocks it, then restart the process.",
                false,
                check);
        agent.cycle();
        assertSays(READY, true, check);
    }

    @Test
    void shouldNotBeLiveWhenItsThreadHasEndedWithoutIt() throws InterruptedException {
        final HealthCheck check = create(AgentMode.OWN_THREAD, QuorumProvider.majority());
        final Thread busyElsewhere = new Thread(() -> {});
        start(busyElsewhere);
        busyElsewhere.join();
        assertSays("Not ready: the thread of this node has ended unexpectedly; restart the process.", false, check);
        lifecycle.endStop(lifecycle.beginStop());
        assertSays("Not ready: this node has stopped; call start to run it again.", true, check);
    }

    /** Who drives the node himself may sleep until something is due. */
    @Test
    void shouldAskOfAnInvokerNoMoreThanItSaidItself() {
        final HealthCheck check = create(AgentMode.INVOKER, QuorumProvider.majority());
        start();
        while (agent.idleNs() == 0) {
            nowNs += Cluster.MS;
            agent.cycle();
        }
        nowNs += agent.idleNs() + HealthCheck.STALL_TIMEOUT_NS;
        assertSays(READY, true, check);
        nowNs += 1_000 * Cluster.MS;
        assertSays("Not ready: doWork is overdue for 6 s; call it again after idleTimeNs at the latest.", false, check);
    }

    @Test
    void shouldNotBeLiveWhenEveryCycleFails() {
        final Fickle provider = new Fickle();
        final HealthCheck check = create(AgentMode.OWN_THREAD, provider);
        start();
        provider.isBroken = true;
        for (int i = 0; i < 10; i++) {
            // Each time something that the quorum may hang on.
            node.updateCluster(Map.of(Cluster.id(i), NodeUpdate.member(Cluster.address(i))));
            nowNs += 1_000 * Cluster.MS;
            agent.cycle();
            assertEquals(i < 5, check.get().live());
            assertFalse(check.get().ready());
        }
    }

    @Test
    void shouldSayThatTheQuorumProviderFails() {
        final Fickle provider = new Fickle();
        final HealthCheck check = create(AgentMode.OWN_THREAD, provider);
        start();
        provider.isBroken = true;
        node.updateCluster(Map.of());
        assertSays(
                "Not ready: the quorum provider failed, cause=java.lang.IllegalStateException: made up; see the log"
                        + " for the stack trace.",
                true,
                check);
    }

    private static final class Fickle implements QuorumProvider {
        private boolean isBroken;

        @Override
        public QuorumStatus evaluate(final QuorumMembership membership) {
            if (isBroken) {
                throw new IllegalStateException("made up");
            }
            return QuorumProvider.majority().evaluate(membership);
        }
    }
}

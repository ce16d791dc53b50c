package io.gossip.core.shell.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gossip.AgentMode;
import io.gossip.GossipStartConfiguration;
import io.gossip.Gossiper;
import io.gossip.MembershipMode;
import io.gossip.NodeHealth;
import io.gossip.NodeUpdate;
import io.gossip.QuorumMembership;
import io.gossip.QuorumProvider;
import io.gossip.QuorumStatus;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.RecordingTransport;
import io.gossip.core.node.NodeMemory;
import io.gossip.core.shell.events.EventDispatch;
import io.gossip.core.shell.storage.Foundation;
import io.gossip.core.shell.system.CallbackThreads;
import io.gossip.core.shell.system.DaemonThreads;
import io.gossip.core.shell.system.Surroundings;
import io.gossip.spi.NodeOperations;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportConfiguration;
import io.gossip.spi.TransportLayer;
import io.gossip.spi.TransportProvider;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How a node does in each phase, in virtual time and on one thread. */
class HealthCheckTest {
    private static final String READY = "Ready.";

    private final Surroundings surroundings =
            new Surroundings(this::nowNs, () -> 1_000_000, suspended -> 0, Random::new);
    private long nowNs = -5_000 * Cluster.MS;
    private Runnable onOpen = () -> {};
    private NodeMemory memory;
    private Lifecycle lifecycle;
    private NodeRunner runner;
    /** Runs one duty cycle on the test's thread. */
    private Runnable cycle = () -> runner.tryCycle();

    /** Stands in for the protocol thread, and does nothing until it is interrupted. */
    private final Thread standIn = new Thread(() -> {
        while (!Thread.interrupted()) {
            LockSupport.park();
        }
    });

    private final TransportProvider transports = new TransportProvider() {
        @Override
        public String name() {
            return "recording";
        }

        @Override
        public Transport open(final TransportConfiguration configuration) {
            onOpen.run();
            return new TransportLayer(new RecordingTransport(Cluster.address(0))) {
                @Override
                public void close() {}
            };
        }
    };

    @AfterEach
    void closeNode() throws InterruptedException {
        // Otherwise the close would wait for this thread to end the run.
        standIn.interrupt();
        standIn.join();
        lifecycle.close(() -> {});
    }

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
        memory = NodeMemory.create(
                model.configuration().node(), 1, Cluster.address(0), new Random(1), surroundings.wallClock());
        lifecycle = new Lifecycle(
                model.configuration(),
                NodeOperations.none().withTransportProvider(transports),
                surroundings,
                new Foundation(memory, Optional.empty()),
                new CallbackThreads(
                        new DaemonThreads("callback", getClass().getClassLoader()),
                        () -> false,
                        memory.listeners(),
                        Optional.empty()),
                new EventDispatch(memory, memory.listeners(), 16),
                Optional.empty());
        return new HealthCheck(model.configuration(), lifecycle, memory);
    }

    private static HealthCheck assertSays(final String summary, final boolean isLive, final HealthCheck check) {
        assertEquals(new NodeHealth(isLive, summary.equals(READY), summary, List.of()), check.get());
        return check;
    }

    private void start() {
        standIn.setDaemon(true);
        runner = lifecycle.startRun(GossipStartConfiguration.alone(), List.of(), new CompletableFuture<>(), task -> {
            cycle = ((NodeAgent) task)::cycle;
            return standIn;
        });
        cycle.run();
    }

    @Test
    void shouldBeLiveAndNotReadyUnlessItRuns() {
        final HealthCheck check = create(AgentMode.INVOKER, QuorumProvider.majority());
        assertSays("Not ready: this node has not been started; call start.", true, check);
        onOpen = () -> assertSays("Not ready: this node is being started; wait until start returns.", true, check);
        start();
        assertSays(READY, true, check);
        lifecycle.endStop(lifecycle.beginStop());
        assertSays("Not ready: this node has stopped; call start to run it again.", true, check);
        lifecycle.close(() -> {});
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
        cycle.run();
        assertSays(READY, true, check);
    }

    @Test
    void shouldNotBeLiveWhenItsThreadHasEndedWithoutIt() throws InterruptedException {
        final HealthCheck check = create(AgentMode.OWN_THREAD, QuorumProvider.majority());
        start();
        standIn.interrupt();
        standIn.join();
        assertSays("Not ready: the thread of this node has ended unexpectedly; restart the process.", false, check);
        lifecycle.endStop(lifecycle.beginStop());
        assertSays("Not ready: this node has stopped; call start to run it again.", true, check);
    }

    /** Who drives the node himself may sleep until something is due. */
    @Test
    void shouldAskOfAnInvokerNoMoreThanItSaidItself() {
        final HealthCheck check = create(AgentMode.INVOKER, QuorumProvider.majority());
        start();
        while (runner.idleNs() == 0) {
            nowNs += Cluster.MS;
            cycle.run();
        }
        nowNs += runner.idleNs() + HealthCheck.STALL_TIMEOUT_NS;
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
            memory.declarations().updateCluster(Map.of(Cluster.id(i), NodeUpdate.member(Cluster.address(i))));
            nowNs += 1_000 * Cluster.MS;
            cycle.run();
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
        memory.declarations().updateCluster(Map.of());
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

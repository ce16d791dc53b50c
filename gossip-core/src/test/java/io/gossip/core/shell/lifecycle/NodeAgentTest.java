package io.gossip.core.shell.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipEvent;
import io.gossip.JoinResult;
import io.gossip.LifecycleException;
import io.gossip.NodeAddress;
import io.gossip.NodeConfig;
import io.gossip.NodeCounter;
import io.gossip.core.counters.NodeCounters;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.node.Gate;
import io.gossip.core.node.NodeMemory;
import io.gossip.core.shell.monitoring.CountedFailures;
import io.gossip.core.shell.system.Surroundings;
import io.gossip.spi.Lane;
import io.gossip.spi.PacketHandler;
import io.gossip.spi.Transport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

/** Whatever is asked of a run ends at the latest with it. Virtual time, on one thread. */
class NodeAgentTest {
    private static final NodeAddress NOBODY = Cluster.address(7);

    private static final Error NO_MEMORY = new OutOfMemoryError("made up");

    private final List<Boolean> hasEndedWhenTold = new ArrayList<>();
    private final NodeCounters counters = new NodeCounters();
    private final Silence transport = new Silence();
    private long nowNs = 5_000 * Cluster.MS;
    private final Random random = new Random(5);
    private final NodeAgent agent = new NodeAgent(
            NodeMemory.create(
                    NodeConfig.builder(Cluster.id(0))
                            .intervals(Cluster.intervals())
                            .build(),
                    1_000,
                    Cluster.address(0),
                    random,
                    () -> 1_000_000),
            Gate.alwaysOpen(transport),
            random,
            new Surroundings(() -> nowNs, () -> 1_000_000, now -> 0, Random::new),
            Optional.empty(),
            CountedFailures.ofCycles(Cluster.id(0), counters),
            new NodeAgent.Observer() {
                @Override
                public void onEvent(final GossipEvent event) {}

                @Override
                public void onCycle(final long cycleNs) {}

                @Override
                public void onProgress() {
                    hasEndedWhenTold.add(agent().ended.isDone());
                }

                @Override
                public void onEnd() {
                    hasEndedWhenTold.add(agent().ended.isDone());
                }
            });
    private final NodeRunner run = new NodeRunner(agent, false);

    NodeAgentTest() {
        agent.start(nowNs, List.of());
        agent.cycle();
    }

    private NodeAgent agent() {
        return agent;
    }

    /** Takes everything, and nobody answers. Throws what it is told to. */
    private static final class Silence implements Transport {
        private int unflushed;
        private int flushed;
        private Error onSend;
        private Error onClose;
        private Runnable onAwait = () -> {
            throw new AssertionError("nobody waits here");
        };

        @Override
        public NodeAddress localAddress() {
            return Cluster.address(0);
        }

        @Override
        public int maxPacketLength() {
            return 1_400;
        }

        @Override
        public int maxReliableLength() {
            return 256 << 10;
        }

        @Override
        public int send(
                final Lane lane,
                final NodeAddress destination,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            if (onSend != null) {
                throw onSend;
            }
            unflushed++;
            return SENT;
        }

        @Override
        public void flush() {
            flushed += unflushed;
            unflushed = 0;
        }

        @Override
        public int poll(final PacketHandler handler, final int limit) {
            return 0;
        }

        @Override
        public void await(final long timeoutNs) {
            onAwait.run();
        }

        @Override
        public void wakeup() {}

        @Override
        public void close() {
            if (onClose != null) {
                throw onClose;
            }
        }
    }

    private CompletableFuture<Duration> ping() {
        return run.ping(Cluster.id(7), NOBODY);
    }

    private CompletableFuture<JoinResult> join() {
        return run.join(List.of(NOBODY), Duration.ofMinutes(10));
    }

    private static void assertStopped(final CompletableFuture<?> future) {
        assertTrue(future.isDone(), "open past the end");
        final Throwable cause =
                assertThrows(CompletionException.class, future::join).getCause();
        assertInstanceOf(LifecycleException.class, cause);
        assertTrue(cause.getMessage().contains("nodeId=" + Cluster.id(0)), cause.getMessage());
    }

    @Test
    void shouldFailWhatIsUnderWayWhenItEnds() {
        final CompletableFuture<Duration> ping = ping();
        final CompletableFuture<JoinResult> join = join();
        agent.cycle();
        assertFalse(ping.isDone() || join.isDone());
        agent.end();
        assertStopped(ping);
        assertStopped(join);
    }

    @Test
    void shouldFailWhatIsQueuedWhenItEnds() {
        final CompletableFuture<Duration> ping = ping();
        final CompletableFuture<JoinResult> join = join();
        agent.end();
        assertStopped(ping);
        assertStopped(join);
    }

    @Test
    void shouldFailAtOnceWhatComesAfterTheEnd() {
        agent.end();
        assertStopped(ping());
        assertStopped(join());
    }

    @Test
    void shouldFailWhatIsUnderWayWhenTheGoodByeIsSaid() {
        final CompletableFuture<Duration> ping = ping();
        final CompletableFuture<JoinResult> join = join();
        agent.cycle();
        final CompletableFuture<Boolean> farewell = run.leave(TimeUnit.SECONDS.toNanos(2));
        agent.cycle();
        assertFalse(farewell.join(), "the seed of the join was never reached");
        assertStopped(ping);
        assertStopped(join);
    }

    @Test
    void shouldLeaveWhenTheLeaveAndTheEndAreRequestedAfterTheCommandsOfACycle() {
        final CompletableFuture<Boolean> left = run.leave(TimeUnit.SECONDS.toNanos(2));
        agent.requestEnd();
        assertTrue(agent.endIfRequested());
        assertTrue(left.join());
    }

    /** A stop asked for meanwhile ends the run with that cycle: what was handed over in it was run, and is under way. */
    @Test
    void shouldFailWhatIsHandedOverInTheLastCycle() {
        final CompletableFuture<Duration> ping = ping();
        agent.requestEnd();
        run.tryCycle();
        assertStopped(ping);
    }

    /** Who waits looks when told, and whether the run has ended: told before that only, it would wait on for ever. */
    @Test
    void shouldWakeThoseWhoWaitOnceItHasEnded() {
        hasEndedWhenTold.clear();
        agent.end();
        assertEquals(List.of(false, true), hasEndedWhenTold);
    }

    @Test
    void shouldEndACallWithTheErrorThatItMet() {
        transport.onSend = NO_MEMORY;
        final CompletableFuture<Duration> ping = ping();
        final CompletableFuture<JoinResult> join = join();
        agent.cycle();
        assertSame(
                NO_MEMORY, assertThrows(CompletionException.class, ping::join).getCause());
        transport.onSend = null;
        final CompletableFuture<Duration> next = ping();
        agent.cycle();
        assertFalse(join.isDone() || next.isDone(), "the node goes on");
    }

    @Test
    void shouldEndAJoinInTimeWhenEveryCycleFails() {
        transport.onSend = NO_MEMORY;
        final CompletableFuture<JoinResult> join = join();
        while (nowNs < Duration.ofMinutes(11).toNanos()) {
            agent.cycle();
            nowNs += Duration.ofMillis(500).toNanos();
        }
        assertTrue(counters.value(NodeCounter.CYCLES_FAILED) > 0, "none failed");
        assertEquals(Set.of(NOBODY), join.join().retrying());
    }

    @Test
    void shouldEndWhatIsWaitedForWhenClosingFails() {
        final CompletableFuture<Duration> ping = ping();
        final CompletableFuture<JoinResult> join = join();
        transport.onClose = NO_MEMORY;
        agent.cycle();
        agent.end();
        assertStopped(ping);
        assertStopped(join);
        assertTrue(agent.ended.isDone());
    }

    @Test
    void shouldGoOnWhenItsWaitIsInterruptedOrFails() {
        final Iterator<Runnable> waits = List.<Runnable>of(
                        Thread.currentThread()::interrupt,
                        () -> {
                            assertFalse(Thread.currentThread().isInterrupted(), "would not wait");
                            throw NO_MEMORY;
                        },
                        agent::requestEnd)
                .iterator();
        transport.onAwait = () -> waits.next().run();
        agent.run();
        assertFalse(waits.hasNext());
        assertEquals(1, counters.value(NodeCounter.CYCLES_FAILED));
        assertTrue(agent.ended.isDone());
    }

    @Test
    void shouldWakeThoseWhoWaitWhenThereIsSomethingToSeeThoughNothingToDo() {
        while (agent.cycle() > 0) {
            // What comes of the start.
        }
        hasEndedWhenTold.clear();
        assertEquals(0, agent.cycle());
        assertEquals(List.of(), hasEndedWhenTold);
        agent.wakeup.run();
        assertEquals(0, agent.cycle());
        assertEquals(List.of(false), hasEndedWhenTold);
    }

    @Test
    void shouldFlushTheTransportInTheCycleThatSends() {
        final CompletableFuture<Duration> ping = ping();
        agent.cycle();
        assertFalse(ping.isDone());
        assertTrue(transport.flushed > 0);
        assertEquals(0, transport.unflushed);
    }
}

package io.gossip.released;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Answers;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.ValueCodec;
import io.gossip.released.MixedCluster.Node;
import io.gossip.released.MixedCluster.Plan;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.network.NetworkFaults;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Under loads that cause a backlog of requests, a half upgraded cluster does no worse than release 12 alone, whichever half it is. */
@Tag("long")
class ReleasedBacklogTest {
    private static final Question<byte[], byte[]> WORK = Question.of("work", ValueCodec.bytes(), ValueCodec.bytes());

    @Test
    void shouldFailNoMoreUpdatesOfASlowReplica() throws IOException {
        assertNoWorse(load -> {
            load.serve(1, 20_000, 0);
            load.serve(2, 20_000, 0);
            load.serve(3, 20_000, 8);
            for (int worker = 0; worker < 16; worker++) {
                load.keepUpdating();
            }
            load.run(5_000, () -> {});
            return load.failures;
        });
    }

    @Test
    void shouldFailNoMoreRequestsToANearMember() throws IOException {
        assertNoWorse(load -> {
            load.faults.link(LinkModel.fixed(ofMillis(4)));
            load.run(10_000, () -> {});
            load.serve(1, 100, 0);
            load.waitMillis = 5;
            load.run(12_000, () -> load.ask(0, 1));
            return load.failures;
        });
    }

    @Test
    void shouldFailNoMoreRequestsAfterAStallOnABusyLink() throws IOException {
        assertNoWorse(load -> {
            load.faults.bandwidth(load.nodes.get(3).address(), Bandwidth.ofKilobits(12_300));
            load.serve(3, 1_000, 0);
            final Runnable step = () -> load.ask((int) (load.nowMillis % 3), 3);
            load.run(2_000, step);
            load.idleAtMillis[3] = load.nowMillis + 1_000;
            load.run(12_000, step);
            return load.failures;
        });
    }

    @Test
    void shouldSendNoMoreBytesForEachAnswerThroughASlowRelay() throws IOException {
        assertNoWorse(load -> {
            load.serve(1, 1, 0);
            load.faults.link(load.nodes.get(2).address(), LinkModel.fixed(ofMillis(160)));
            load.faults.link(load.nodes.get(3).address(), LinkModel.fixed(ofMillis(160)));
            load.run(5_000, () -> {});
            load.faults.cut(load.nodes.get(0).address(), load.nodes.get(1).address());
            load.faults.cut(load.nodes.get(1).address(), load.nodes.get(0).address());
            final long[] bytes = new long[1];
            load.cluster.network.network().tap((lane, source, buffer, offset, length) -> bytes[0] += length);
            load.run(12_000, () -> {
                if (load.open < 20) {
                    load.ask(0, 1);
                }
            });
            return bytes[0] / load.answers;
        });
    }

    /** Compares a cost with the first node of either build. The builds alternate, so the second run swaps all roles. */
    private static void assertNoWorse(final ToLongFunction<Load> cost) throws IOException {
        try (ReleasedCore released = ReleasedCore.of(ReleasedBuild.findOrSkip(Release.TWELFTH))) {
            final long alone = cost.applyAsLong(new Load(released, false, 0));
            for (int shift = 0; shift < 2; shift++) {
                final long mixed = cost.applyAsLong(new Load(released, true, shift));
                System.out.println("shift=" + shift + " mixed=" + mixed + " alone=" + alone);
                assertTrue(
                        mixed <= Comparison.CHANCE * alone, "shift=" + shift + " mixed=" + mixed + " alone=" + alone);
            }
        }
    }

    /** Four nodes, whose applications act once a millisecond. */
    private static final class Load {
        private record Action(long atMillis, long order, Runnable task) {}

        private final MixedCluster cluster;
        private final NetworkFaults faults;
        private final List<Node> nodes;
        private final long[] idleAtMillis = new long[4];
        private final PriorityQueue<Action> actions =
                new PriorityQueue<>(Comparator.comparingLong(Action::atMillis).thenComparingLong(Action::order));
        private long scheduled;
        private long nowMillis;

        /** The time that each handler waits without occupying its node. */
        private int waitMillis;

        private int open;
        private long answers;
        private long failures;

        Load(final ReleasedCore released, final boolean isMixed, final int shift) {
            cluster = new MixedCluster(released, isMixed, Plan.open(4, 1));
            faults = cluster.network.network().faults();
            nodes = new ArrayList<>(cluster.nodes);
            Collections.rotate(nodes, shift);
        }

        private void runAt(final long atMillis, final Runnable task) {
            actions.add(new Action(atMillis, scheduled++, task));
        }

        void serve(final int server, final int answerLength, final int workMillis) {
            final byte[] answer = new byte[answerLength];
            nodes.get(server).messenger().answer(WORK, asked -> {
                idleAtMillis[server] = Math.max(idleAtMillis[server], nowMillis) + workMillis;
                runAt(idleAtMillis[server] + waitMillis, () -> asked.answer(answer));
            });
        }

        void ask(final int caller, final int server) {
            open++;
            final var _ = nodes.get(caller)
                    .messenger()
                    .ask(nodes.get(server).id(), WORK, new byte[1_000], ofSeconds(5))
                    .whenComplete((answer, failure) -> {
                        open--;
                        answers += failure == null ? 1 : 0;
                        failures += failure == null ? 0 : 1;
                    });
        }

        /** Sends one update after another from the first node to all others, and waits for two answers each time. */
        void keepUpdating() {
            final List<NodeId> replicas = nodes.stream().skip(1).map(Node::id).toList();
            final Duration timeout = ofSeconds(1);
            final Answers<byte[]> update = nodes.get(0).messenger().askEach(replicas, WORK, new byte[10], timeout);
            final var _ = update.first(2).whenComplete((quorum, failure) -> runAt(nowMillis, this::keepUpdating));
            runAt(
                    nowMillis + timeout.toMillis() + 20,
                    () -> failures += update.missing().size());
        }

        void run(final int millis, final Runnable step) {
            for (int i = 0; i < millis; i++) {
                while (!actions.isEmpty() && actions.peek().atMillis <= nowMillis) {
                    actions.remove().task.run();
                }
                step.run();
                cluster.network.run(ofMillis(1));
                nowMillis++;
            }
        }
    }
}

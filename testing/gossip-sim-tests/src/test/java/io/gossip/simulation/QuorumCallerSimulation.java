package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Answers;
import io.gossip.MessageLimits;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.ValueCodec;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualClusterBuilder;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Workers send updates to three replicas and wait for two answers. The third replica is slow, but faster than the default rate. */
@Tag("long")
class QuorumCallerSimulation {
    private static final Question<String, byte[]> UPDATE = Question.of("update", ValueCodec.utf8(), ValueCodec.bytes());
    private static final Question<String, byte[]> READ = Question.of("read", ValueCodec.utf8(), ValueCodec.bytes());
    private static final List<NodeId> REPLICAS = List.of(NodeId.of("n1"), NodeId.of("n2"), NodeId.of("n3"));

    /** Each row has the most workers, as a power of two, with which release 11 has delivered every update. */
    @ParameterizedTest(name = "answers of {0} bytes, timeout of {1} ms, up to {2} workers")
    @CsvSource({
        "8000, 500, 16",
        "8000, 1000, 32",
        "8000, 2000, 64",
        "8000, 5000, 128",
        "20000, 250, 4",
        "20000, 500, 8",
        "20000, 1000, 16",
        "20000, 2000, 32",
        "20000, 5000, 32",
        "50000, 1000, 4",
        "50000, 2000, 8",
        "50000, 5000, 16"
    })
    void shouldDeliverEveryUpdateToTheSlowReplica(
            final int answerLength, final int timeoutMillis, final int maxWorkers) {
        for (int workers = 4; workers <= maxWorkers; workers *= 2) {
            final Load load = new Load(answerLength, ofMillis(timeoutMillis));

            load.run(workers);

            assertEquals(Set.of(), load.failures, "workers=" + workers);
            assertTrue(load.applied[0] > 4 * workers, "workers=" + workers + " applied=" + load.applied[0]);
            assertEquals(load.applied[0], load.applied[2], "workers=" + workers);
        }
    }

    /** At the default rate, the answers to all workers need between three quarters of the timeout and all of it. */
    @ParameterizedTest(name = "answers of {0} bytes, timeout of {1} ms, {2} workers")
    @CsvSource({
        "8000, 500, 24",
        "8000, 1000, 48",
        "8000, 1000, 51",
        "20000, 1000, 22",
        "20000, 2000, 48",
        "50000, 2000, 16"
    })
    void shouldReachEveryQuorumBesideAFrozenReplica(
            final int answerLength, final int timeoutMillis, final int workers) {
        final Load load = new Load(answerLength, ofMillis(timeoutMillis));
        load.caller.runAfter(Duration.ofSeconds(1), () -> load.cluster.pause("n3"));

        load.run(workers);

        assertEquals(0, load.failedQuorums);
    }

    /** The held answers fill the queue, either before the replica is declared failed or after that has ended the warnings. */
    @ParameterizedTest(name = "answers of {0} bytes, timeout of {1} s, {2} calls a second, latency of {3} ms")
    @CsvSource({
        "20000, 10, 100, 0",
        "20000, 30, 100, 0",
        "5000, 10, 400, 0",
        "20000, 10, 100, 20",
        "20000, 10, 150, 5",
        "700, 10, 3000, 0"
    })
    void shouldReachEveryQuorumOfASteadyCallerWhenAFrozenReplicaFails(
            final int answerLength, final int timeoutSeconds, final int rate, final int latencyMillis) {
        final Load load = new Load(VirtualCluster.builder(), Duration.ofSeconds(timeoutSeconds), "likes += 1");
        load.addLatency(latencyMillis);
        load.serve(answerLength, 300_000, 300_000);
        load.caller.runAfter(Duration.ofSeconds(2), () -> load.cluster.pause("n3"));

        load.runSteadily(rate);

        assertEquals(0, load.failedQuorums);
    }

    /** The held answers fill the queue, which evicts the released ones before their receipts arrive. */
    @ParameterizedTest(name = "answers of {0} bytes, timeout of {1} s, {2} calls a second, latency of {3} ms")
    @CsvSource({"50000, 2, 60, 20", "20000, 10, 60, 70", "1000, 4, 1400, 40"})
    void shouldReachEveryQuorumOfASteadyCallerWithASmallQueueBesideAFrozenReplica(
            final int answerLength, final int timeoutSeconds, final int rate, final int latencyMillis) {
        final MessageLimits limits = MessageLimits.defaults().withQueueBytes(1 << 20);
        final Load load = new Load(
                VirtualCluster.builder().messageLimits(limits), Duration.ofSeconds(timeoutSeconds), "likes += 1");
        load.addLatency(latencyMillis);
        load.serve(answerLength, 300_000, 300_000);
        load.caller.runAfter(Duration.ofSeconds(2), () -> load.cluster.pause("n3"));

        load.runSteadily(rate);

        assertEquals(0, load.failedQuorums);
    }

    /** A quarter of the answers are long. The default rate would drain a full queue in half of the timeout. */
    @Test
    void shouldReachEveryQuorumOfASteadyCallerWithMixedAnswersAndALongTimeoutBesideAFrozenReplica() {
        final Load load = new Load(VirtualCluster.builder(), Duration.ofSeconds(30), "likes += 1");
        load.addLatency(20);
        for (final NodeId replica : REPLICAS) {
            final Random random = new Random(1);
            load.cluster
                    .node(replica.value())
                    .messenger()
                    .answer(UPDATE, asked -> asked.answer(new byte[random.nextInt(4) == 0 ? 20_000 : 20]));
        }
        load.cluster.pause("n3");

        load.runSteadily(700);

        assertEquals(0, load.failedQuorums);
    }

    /** The answers of the download take room in the queue, which therefore fills before the held answers need half of their timeout. */
    @ParameterizedTest(name = "{0} downloaders, latency of {1} ms, {2} calls a second")
    @CsvSource({"64, 40, 100", "64, 20, 100", "64, 5, 60", "8, 5, 300"})
    void shouldReachEveryQuorumOfASteadyCallerBesideAFrozenReplicaAndADownload(
            final int downloaders, final int latencyMillis, final int rate) {
        final Load load = new Load(VirtualCluster.builder(), Duration.ofSeconds(10), "likes += 1");
        load.addLatency(latencyMillis);
        load.serve(20_000, 300_000, 300_000);
        load.serveReads(60_000);
        for (int i = 0; i < downloaders; i++) {
            load.download(REPLICAS.get(i % 2));
        }
        load.caller.runAfter(Duration.ofSeconds(2), () -> load.cluster.pause("n3"));

        load.runSteadily(rate);

        assertEquals(0, load.failedQuorums);
    }

    /** The answers to the other node nearly fill the queue, which overflows before the growth of the held answers is known. */
    @Test
    void shouldReachEveryQuorumOfASteadyCallerBesideAFrozenReplicaAndTheDownloadOfAnotherNode() {
        final Load load = new Load(VirtualCluster.builder(), Duration.ofSeconds(2), "likes += 1");
        load.addLatency(5);
        load.serve(20_000, 300_000, 300_000);
        load.serveReads(60_000);
        for (int i = 0; i < 64; i++) {
            load.download(load.cluster.node("n2"), REPLICAS.get(0));
        }
        load.caller.runAfter(Duration.ofSeconds(2), () -> load.cluster.pause("n3"));

        load.runSteadily(200);

        assertEquals(0, load.failedQuorums);
    }

    /** The timeout is less than four round trips, and the download takes half of the default rate. */
    @Test
    void shouldReachEveryQuorumOfASteadyCallerWithAShortTimeoutBesideAFrozenReplicaAndADownload() {
        final Load load = new Load(VirtualCluster.builder(), ofMillis(500), "likes += 1");
        load.addLatency(70);
        load.serve(8_000, 300_000, 300_000);
        load.serveReads(60_000);
        for (int i = 0; i < 20; i++) {
            load.download(load.cluster.node("n2"), REPLICAS.get(0));
        }
        load.caller.runAfter(Duration.ofSeconds(2), () -> load.cluster.pause("n3"));

        load.runSteadily(100);

        assertEquals(0, load.failedQuorums);
    }

    /** The timeout is less than six round trips, but the held answers have the default rate to themselves. */
    @Test
    void shouldDeliverEveryUpdateToTheSlowReplicaWithAShortTimeout() {
        final Load load = new Load(VirtualCluster.builder(), ofMillis(800), "likes += 1");
        load.addLatency(70);
        load.serve(8_000, 300_000, 6_000_000);

        load.run(35);

        assertEquals(Set.of(), load.failures);
    }

    /** The answers to plain requests carry no warning, and wait behind a megabyte of held answers. */
    @ParameterizedTest(name = "plain answers of {0} bytes, timeout of {1} s, queue of {2} KiB, latency of {3} ms")
    @CsvSource({"30000, 5, 4096, 0", "8000, 5, 1100, 0", "20, 1, 1100, 0", "20, 1, 4096, 70"})
    void shouldDeliverEveryUpdateToTheSlowReplicaBesidePlainRequests(
            final int plainLength, final int timeoutSeconds, final int queueKibibytes, final int latencyMillis) {
        final MessageLimits limits = MessageLimits.defaults().withQueueBytes(queueKibibytes << 10);
        final Load load = new Load(VirtualCluster.builder().messageLimits(limits), Duration.ofSeconds(5), "likes += 1");
        load.addLatency(latencyMillis);
        load.serve(8_000, 300_000, latencyMillis == 0 ? 5_000_000 : 10_000_000);
        load.serveReads(plainLength);
        for (int i = 0; i < 120; i++) {
            final NodeId replica = REPLICAS.get(i % 2);
            load.caller.runAfter(ofMillis(100L * i), () -> {
                final var _ = load.caller.messenger().ask(replica, READ, "", Duration.ofSeconds(timeoutSeconds));
            });
        }

        load.run(128);

        assertEquals(Set.of(), load.failures);
    }

    /** The answers of the download fill most of the queue, but no warning holds them. */
    @ParameterizedTest(name = "{0} downloaders, latency of {1} ms")
    @CsvSource({"64, 40", "48, 70"})
    void shouldDeliverEveryUpdateToTheSlowReplicaBesideADownload(final int downloaders, final int latencyMillis) {
        final Load load = new Load(VirtualCluster.builder(), Duration.ofSeconds(5), "likes += 1");
        load.addLatency(latencyMillis);
        load.serve(8_000, 300_000, 10_000_000);
        load.serveReads(60_000);
        for (int i = 0; i < downloaders; i++) {
            load.download(REPLICAS.get(i % 2));
        }

        load.run(64);

        assertEquals(Set.of(), load.failures);
    }

    /** The answers to another node fill most of each queue, which still has room for the held answers. */
    @Test
    void shouldDeliverEveryUpdateToTheSlowReplicaBesideTheDownloadOfAnotherNode() {
        final Load load = new Load(VirtualCluster.builder(), Duration.ofSeconds(2), "likes += 1");
        load.addLatency(70);
        load.serve(8_000, 300_000, 10_000_000);
        load.serveReads(60_000);
        for (int i = 0; i < 112; i++) {
            load.download(load.cluster.node("n3"), REPLICAS.get(i % 2));
        }

        load.run(32);

        assertEquals(Set.of(), load.failures);
    }

    /** The room that is reserved for released answers must leave a small queue enough for the held ones. */
    @Test
    void shouldDeliverEveryUpdateToTheSlowReplicaBesideADownloadInASmallQueue() {
        final MessageLimits limits = MessageLimits.defaults().withQueueBytes(1 << 20);
        final Load load = new Load(VirtualCluster.builder().messageLimits(limits), Duration.ofSeconds(2), "likes += 1");
        load.serve(20_000, 300_000, 10_000_000);
        load.serveReads(60_000);
        for (int i = 0; i < 4; i++) {
            load.download(REPLICAS.get(i % 2));
        }

        load.run(16);

        assertEquals(Set.of(), load.failures);
    }

    /** The slow replica often takes the place of a fast one in the quorum, whose held answers then exceed the number of workers. */
    @Test
    void shouldDeliverEveryUpdateToAReplicaThatIsOnlyALittleSlow() {
        for (final long seed : Seeds.few(12)) {
            final Load load = new Load(nearby(seed), ofMillis(500), "likes += 1");
            load.serve(20_000, 2_000_000, 13_300_000);

            load.run(8);

            assertEquals(Set.of(), load.failures, "seed=" + seed);
        }
    }

    /** At the default rate, the answers to all workers need three quarters of the timeout. */
    @ParameterizedTest(name = "answers of {0} bytes, timeout of {1} s, {2} workers")
    @CsvSource({"50000, 8, 61", "20000, 5, 96"})
    void shouldDeliverEveryUpdateToTheSlowReplicaWhenManyWorkersStartGradually(
            final int answerLength, final int timeoutSeconds, final int workers) {
        for (final long seed : Seeds.few(3)) {
            final Load load =
                    new Load(VirtualCluster.builder().seed(seed), Duration.ofSeconds(timeoutSeconds), "likes += 1");
            load.serve(answerLength, 300_000, 400L * answerLength);
            for (int i = 0; i < workers; i++) {
                load.update();
                load.cluster.run(Duration.ofSeconds(5).dividedBy(workers));
            }
            load.cluster.run(Duration.ofSeconds(20));

            load.run(0);

            // A fast replica may drop held answers to calls that have reached their quorum without it.
            load.failures.removeAll(Set.of("n1 ANSWER_LOST", "n2 ANSWER_LOST"));
            assertEquals(Set.of(), load.failures, "seed=" + seed);
            assertEquals(0, load.failedQuorums, "seed=" + seed);
            assertEquals(load.calls, load.applied[2], "seed=" + seed);
        }
    }

    /** The held answers fill more than half of the queue, but they do not grow, so they need no room for the ramp-up of the credit. */
    @ParameterizedTest(name = "answers of {0} bytes, timeout of {1} s, {2} workers, latency of {3} ms, {4} downloaders")
    @CsvSource({"50000, 8, 61, 40, 0", "20000, 5, 85, 70, 0", "20000, 8, 97, 70, 16", "50000, 1, 7, 20, 32"})
    void shouldDeliverEveryUpdateToTheSlowReplicaWhenManyWorkersAreFarAway(
            final int answerLength,
            final int timeoutSeconds,
            final int workers,
            final int latencyMillis,
            final int downloaders) {
        final Load load = new Load(VirtualCluster.builder(), Duration.ofSeconds(timeoutSeconds), "likes += 1");
        load.addLatency(latencyMillis);
        load.serve(answerLength, 300_000, 400L * answerLength);
        load.serveReads(60_000);
        for (int i = 0; i < downloaders; i++) {
            load.download(REPLICAS.get(i % 2));
        }

        load.run(workers);

        assertEquals(Set.of(), load.failures);
    }

    /** The lead over the frozen replica keeps crossing the threshold at which the requests lose their credit. */
    @ParameterizedTest(name = "requests of {0} bytes, {1} workers")
    @CsvSource({"4000, 48", "20000, 8"})
    void shouldReachEveryQuorumOfLongRequestsBesideAFrozenReplica(final int length, final int workers) {
        for (final long seed : Seeds.few(2)) {
            final Load load = new Load(
                    nearby(seed).toleratedPause(Duration.ofSeconds(30)), Duration.ofSeconds(2), "x".repeat(length));
            load.serve(20, 2_000_000, 2_000_000);
            load.cluster.pause("n3");

            load.run(workers);

            assertEquals(0, load.failedQuorums, "seed=" + seed);
        }
    }

    /** The requests to the two healthy replicas need between one and four times the default rate. */
    @ParameterizedTest(name = "requests of {0} bytes, {1} calls a second, timeout of {2} ms")
    @CsvSource({"8000, 66, 1000", "9000, 66, 1000", "4000, 125, 1000", "12000, 83, 500"})
    void shouldReachNearlyEveryQuorumOfASteadyCallerWithLongRequestsBesideAFrozenReplica(
            final int length, final int rate, final int timeoutMillis) {
        final Load load = new Load(
                VirtualCluster.builder().toleratedPause(Duration.ofSeconds(30)),
                ofMillis(timeoutMillis),
                "x".repeat(length));
        load.serve(20, 300_000, 300_000);
        load.cluster.pause("n3");

        load.runSteadily(rate);

        assertTrue(100 * load.failedQuorums <= load.calls, "failed=" + load.failedQuorums + " calls=" + load.calls);
    }

    private static VirtualClusterBuilder nearby(final long seed) {
        return VirtualCluster.builder().seed(seed).link(LinkModel.lan().withLatency(ofMillis(4), ofNanos(4_400_000)));
    }

    /** All workers end up waiting for long answers. The oldest of those must not be overtaken before the warning releases it. */
    @Test
    void shouldReachEveryQuorumBesideAFrozenReplicaWhenAnswersDifferInLength() {
        for (final long seed : Seeds.few(4)) {
            final VirtualCluster cluster = RequestLoad.start(
                    VirtualCluster.builder().nodes(4).seed(seed).toleratedPause(Duration.ofSeconds(30)));
            for (final NodeId replica : REPLICAS) {
                final Random random = new Random(seed);
                cluster.node(replica.value())
                        .messenger()
                        .answer(UPDATE, asked -> asked.answer(new byte[random.nextInt(4) == 0 ? 29_000 : 1_000]));
            }
            final int[] failures = {0};

            for (int i = 0; i < 16; i++) {
                keepReading(cluster.node("n0"), failures);
            }
            cluster.run(Duration.ofSeconds(1));
            cluster.pause("n3");
            cluster.run(Duration.ofSeconds(12));

            assertEquals(0, failures[0], "seed=" + seed);
        }
    }

    private static void keepReading(final VirtualNode caller, final int[] failures) {
        final var _ = caller.messenger()
                .askEach(REPLICAS, UPDATE, "", Duration.ofSeconds(1))
                .first(2)
                .whenComplete((quorum, failure) -> {
                    failures[0] += failure != null || quorum.size() < 2 ? 1 : 0;
                    caller.runAfter(Duration.ZERO, () -> keepReading(caller, failures));
                });
    }

    private static final class Load {
        private final VirtualCluster cluster;
        private final VirtualNode caller;
        private final String request;
        private final Duration timeout;
        private final Set<String> failures = new TreeSet<>();
        private final int[] applied = new int[REPLICAS.size()];
        private int calls;
        private int failedQuorums;
        private boolean isEnding;

        Load(final int answerLength, final Duration timeout) {
            this(VirtualCluster.builder().seed(1), timeout, "likes += 1");
            serve(answerLength, 300_000, Math.max(5_000_000, 400L * answerLength));
        }

        Load(final VirtualClusterBuilder builder, final Duration timeout, final String request) {
            this.cluster = RequestLoad.start(builder.nodes(4));
            this.caller = cluster.node("n0");
            this.timeout = timeout;
            this.request = request;
        }

        void addLatency(final int millis) {
            if (millis > 0) {
                cluster.link(LinkModel.fixed(ofMillis(millis)));
                cluster.network().modelTcp();
                cluster.run(Duration.ofSeconds(30));
            }
        }

        void serveReads(final int answerLength) {
            for (final NodeId replica : REPLICAS) {
                cluster.node(replica.value()).messenger().answer(READ, asked -> asked.answer(new byte[answerLength]));
            }
        }

        void download(final NodeId replica) {
            download(caller, replica);
        }

        void download(final VirtualNode reader, final NodeId replica) {
            if (!isEnding) {
                final var _ = reader.messenger()
                        .ask(replica, READ, "", Duration.ofSeconds(20))
                        .whenComplete(
                                (answer, failure) -> reader.runAfter(Duration.ZERO, () -> download(reader, replica)));
            }
        }

        void serve(final int answerLength, final long fastWorkNs, final long slowWorkNs) {
            serveSerially(0, fastWorkNs, answerLength);
            serveSerially(1, fastWorkNs, answerLength);
            serveSerially(2, slowWorkNs, answerLength);
        }

        private void serveSerially(final int index, final long workNs, final int answerLength) {
            final VirtualNode replica = cluster.node(REPLICAS.get(index).value());
            final byte[] document = new byte[answerLength];
            final long[] idleAtNs = {replica.nanoTime()};
            replica.messenger().answer(UPDATE, asked -> {
                applied[index]++;
                idleAtNs[0] = Math.max(idleAtNs[0], replica.nanoTime()) + workNs;
                replica.runAfter(ofNanos(idleAtNs[0] - replica.nanoTime()), () -> asked.answer(document));
            });
        }

        void run(final int workers) {
            for (int i = 0; i < workers; i++) {
                update();
            }
            cluster.run(timeout.multipliedBy(2).plusSeconds(4));
            isEnding = true;
            cluster.run(timeout.plusSeconds(1));
        }

        void runSteadily(final int callsPerSecond) {
            for (int i = 0; i < 6 * callsPerSecond; i++) {
                call(() -> {});
                cluster.run(Duration.ofSeconds(1).dividedBy(callsPerSecond));
            }
            isEnding = true;
            cluster.run(timeout.plusSeconds(1));
        }

        private void update() {
            if (!isEnding) {
                call(this::update);
            }
        }

        private void call(final Runnable next) {
            calls++;
            final Answers<byte[]> answers = caller.messenger().askEach(REPLICAS, UPDATE, request, timeout);
            final var _ = answers.first(2).whenComplete((quorum, failure) -> {
                failedQuorums += failure != null || quorum.size() < 2 ? 1 : 0;
                caller.runAfter(Duration.ZERO, next);
            });
            // A call of all() would tell the node that the caller waits for every answer.
            caller.runAfter(
                    timeout.plusMillis(20),
                    () -> answers.missing().forEach((replica, reason) -> failures.add(replica + " " + reason)));
        }
    }
}

package io.gossip.simulation;

import static io.gossip.simulation.QuorumLoad.REPLICAS;
import static io.gossip.simulation.QuorumLoad.UPDATE;
import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.MessageLimits;
import io.gossip.NodeId;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A caller sends updates to three replicas and waits for two answers, which it must get although the third replica is frozen. */
@Tag("long")
class FrozenReplicaSimulation {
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
        final QuorumLoad load = new QuorumLoad(answerLength, ofMillis(timeoutMillis));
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
        final QuorumLoad load =
                new QuorumLoad(VirtualCluster.builder(), Duration.ofSeconds(timeoutSeconds), "likes += 1");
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
        final QuorumLoad load = new QuorumLoad(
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
        final QuorumLoad load = new QuorumLoad(VirtualCluster.builder(), Duration.ofSeconds(30), "likes += 1");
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
        final QuorumLoad load = new QuorumLoad(VirtualCluster.builder(), Duration.ofSeconds(10), "likes += 1");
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
        final QuorumLoad load = new QuorumLoad(VirtualCluster.builder(), Duration.ofSeconds(2), "likes += 1");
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

    /** The cache overflows while the credit ramps up. When it fills again beside the frozen replica, it must evict sent answers first. */
    @ParameterizedTest(name = "timeout of {0} ms, queue of {1} KiB, {2} downloaders of {3} bytes, {4} calls a second")
    @CsvSource({"2000, 4096, 57, 60000, 122", "500, 2048, 86, 20000, 105"})
    void shouldReachEveryQuorumOfASteadyCallerBesideAFrozenReplicaAfterAnOverload(
            final int timeoutMillis,
            final int queueKibibytes,
            final int downloaders,
            final int downloadLength,
            final int rate) {
        final MessageLimits limits = MessageLimits.defaults().withQueueBytes(queueKibibytes << 10);
        final QuorumLoad load =
                new QuorumLoad(VirtualCluster.builder().messageLimits(limits), ofMillis(timeoutMillis), "likes += 1");
        load.addLatency(40);
        load.serve(20_000, 300_000, 300_000);
        load.serveReads(downloadLength);
        for (int i = 0; i < downloaders; i++) {
            load.download(load.cluster.node("n2"), REPLICAS.get(0));
        }
        load.caller.runAfter(Duration.ofSeconds(2), () -> load.cluster.pause("n3"));

        load.runSteadily(rate);

        assertEquals(0, load.failedQuorums);
    }

    /** The download fills nine tenths of the queue at once, so the held answers must be released before their growth is known. */
    @Test
    void shouldLoseNoAnswerOfADownloadThatStartsBesideASteadyCaller() {
        final QuorumLoad load = new QuorumLoad(VirtualCluster.builder(), Duration.ofSeconds(10), "likes += 1");
        load.addLatency(30);
        load.serve(50_000, 300_000, 300_000);
        load.serveReads(60_000);
        for (int i = 0; i < 64; i++) {
            load.caller.runAfter(Duration.ofSeconds(1), () -> load.download(REPLICAS.get(0)));
        }
        load.caller.runAfter(Duration.ofSeconds(2), () -> load.cluster.pause("n3"));

        load.runSteadily(64);

        assertEquals(0, load.failedQuorums);
        assertEquals(0, load.failedDownloads);
        assertTrue(load.downloads > 64, "downloads=" + load.downloads);
    }

    /** The timeout is less than four round trips, and the download takes half of the default rate. */
    @Test
    void shouldReachEveryQuorumOfASteadyCallerWithAShortTimeoutBesideAFrozenReplicaAndADownload() {
        final QuorumLoad load = new QuorumLoad(VirtualCluster.builder(), ofMillis(500), "likes += 1");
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

    /** The lead over the frozen replica keeps crossing the threshold at which the requests lose their credit. */
    @ParameterizedTest(name = "requests of {0} bytes, {1} workers")
    @CsvSource({"4000, 48", "20000, 8"})
    void shouldReachEveryQuorumOfLongRequestsBesideAFrozenReplica(final int length, final int workers) {
        for (final long seed : Seeds.few(2)) {
            final QuorumLoad load = new QuorumLoad(
                    QuorumLoad.nearby(seed).toleratedPause(Duration.ofSeconds(30)),
                    Duration.ofSeconds(2),
                    "x".repeat(length));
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
        final QuorumLoad load = new QuorumLoad(
                VirtualCluster.builder().toleratedPause(Duration.ofSeconds(30)),
                ofMillis(timeoutMillis),
                "x".repeat(length));
        load.serve(20, 300_000, 300_000);
        load.cluster.pause("n3");

        load.runSteadily(rate);

        assertTrue(100 * load.failedQuorums <= load.calls, "failed=" + load.failedQuorums + " calls=" + load.calls);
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
}

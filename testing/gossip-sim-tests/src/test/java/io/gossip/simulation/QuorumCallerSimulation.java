package io.gossip.simulation;

import static io.gossip.simulation.QuorumLoad.READ;
import static io.gossip.simulation.QuorumLoad.REPLICAS;
import static java.time.Duration.ofMillis;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.MessageLimits;
import io.gossip.NodeId;
import io.gossip.sim.VirtualCluster;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Workers send updates to three replicas and wait for two answers. The third replica is slow, but faster than the default rate. */
@Tag("long")
class QuorumCallerSimulation {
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
            final QuorumLoad load = new QuorumLoad(answerLength, ofMillis(timeoutMillis));

            load.run(workers);

            assertEquals(Set.of(), load.failures, "workers=" + workers);
            assertTrue(load.applied[0] > 4 * workers, "workers=" + workers + " applied=" + load.applied[0]);
            assertEquals(load.applied[0], load.applied[2], "workers=" + workers);
        }
    }

    /** The timeout is less than six round trips, but the held answers have the default rate to themselves. */
    @Test
    void shouldDeliverEveryUpdateToTheSlowReplicaWithAShortTimeout() {
        final QuorumLoad load = new QuorumLoad(VirtualCluster.builder(), ofMillis(800), "likes += 1");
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
        final QuorumLoad load =
                new QuorumLoad(VirtualCluster.builder().messageLimits(limits), Duration.ofSeconds(5), "likes += 1");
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
        final QuorumLoad load = new QuorumLoad(VirtualCluster.builder(), Duration.ofSeconds(5), "likes += 1");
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
        final QuorumLoad load = new QuorumLoad(VirtualCluster.builder(), Duration.ofSeconds(2), "likes += 1");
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
        final QuorumLoad load =
                new QuorumLoad(VirtualCluster.builder().messageLimits(limits), Duration.ofSeconds(2), "likes += 1");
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
            final QuorumLoad load = new QuorumLoad(QuorumLoad.nearby(seed), ofMillis(500), "likes += 1");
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
            final QuorumLoad load = new QuorumLoad(
                    VirtualCluster.builder().seed(seed), Duration.ofSeconds(timeoutSeconds), "likes += 1");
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
        final QuorumLoad load =
                new QuorumLoad(VirtualCluster.builder(), Duration.ofSeconds(timeoutSeconds), "likes += 1");
        load.addLatency(latencyMillis);
        load.serve(answerLength, 300_000, 400L * answerLength);
        load.serveReads(60_000);
        for (int i = 0; i < downloaders; i++) {
            load.download(REPLICAS.get(i % 2));
        }

        load.run(workers);

        assertEquals(Set.of(), load.failures);
    }
}

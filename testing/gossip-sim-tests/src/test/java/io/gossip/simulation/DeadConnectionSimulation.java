package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Connections that die silently are replaced. The clusters have two members, so no other path can hide a dead one. */
class DeadConnectionSimulation {
    private static final StoreKey<Long> STEP = StoreKey.int64("step");
    private static final Question<String, String> ECHO = Question.utf8("echo");
    private static final Duration STEP_TIME = Duration.ofMillis(250);

    private final AtomicLong answeredStep = new AtomicLong();
    private VirtualCluster cluster;
    private Runnable workload;
    private long step;

    @ParameterizedTest(name = "latency of {0} ms, batches of {1} values")
    @CsvSource({"1, 4", "75, 4"})
    void shouldReplicateWithin15SecondsWhenAFirewallLosesItsState(final int latencyMillis, final int values) {
        for (final long seed : Seeds.few(1)) {
            start(seed, latencyMillis, () -> write(values));
            for (int round = 0; round < 2; round++) {
                cluster.network().forgetConnections(cluster.node("n1").address());
                writeBatch(values);

                assertCatchesUp(this::replicatedStep, 15);
            }
        }
    }

    @ParameterizedTest(name = "latency of {0} ms, {1} bytes")
    @CsvSource({"1, 3000", "1, 30000", "75, 30000"})
    void shouldAnswerLongRequestsWithin15SecondsWhenAFirewallLosesItsState(final int latencyMillis, final int length) {
        for (final long seed : Seeds.few(1)) {
            start(seed, latencyMillis, () -> ask(length));

            cluster.network().forgetConnections(cluster.node("n1").address());

            assertCatchesUp(answeredStep::get, 15);
        }
    }

    @ParameterizedTest(name = "latency of {0} ms, {1} s")
    @CsvSource({"1, 14", "20, 29"})
    void shouldReplicateWithin2SecondsWhenMembersReturnFromAPartition(final int latencyMillis, final int seconds) {
        for (final long seed : Seeds.few(1)) {
            start(seed, latencyMillis, () -> write(4));
            cluster.partition("n1");
            run(4 * seconds);

            cluster.heal();
            cluster.await("both are UP", cluster.views()::allSeeTheLive, Duration.ofMinutes(1));

            assertCatchesUp(this::replicatedStep, 2);
        }
    }

    private void start(final long seed, final int latencyMillis, final Runnable eachStep) {
        cluster = VirtualCluster.builder()
                .nodes(2)
                .seed(seed)
                .link(LinkModel.fixed(Duration.ofMillis(latencyMillis)))
                .start();
        cluster.network().modelTcp();
        cluster.node("n1").messenger().answer(ECHO, request -> request.answer(request.value()));
        cluster.run(Duration.ofSeconds(5));
        workload = eachStep;
        run(50 + Math.floorMod(seed, 20));
    }

    private void run(final int steps) {
        for (int i = 0; i < steps; i++) {
            step++;
            workload.run();
            cluster.run(STEP_TIME);
        }
    }

    private void assertCatchesUp(final LongSupplier progress, final int seconds) {
        final long since = step;
        while (progress.getAsLong() <= since && step < since + 400) {
            run(1);
        }
        final Duration time = STEP_TIME.multipliedBy(step - since);
        assertTrue(time.compareTo(Duration.ofSeconds(seconds)) <= 0, "time=" + time);
    }

    private void write(final int values) {
        if (step % 20 == 0) {
            writeBatch(values);
        }
        cluster.write("n0", STEP, step);
    }

    private void writeBatch(final int values) {
        cluster.node("n0").store().updateSelf(batch -> {
            for (int i = 0; i < values; i++) {
                batch.put(StoreKey.utf8("value" + i), cluster.elapsed() + "x".repeat(40_000));
            }
        });
    }

    private long replicatedStep() {
        return cluster.node("n1").store().value(NodeId.of("n0"), STEP).orElse(0L);
    }

    private void ask(final int length) {
        final long askedStep = step;
        if (step % 4 == 0) {
            final var _ = cluster.node("n0")
                    .messenger()
                    .ask(NodeId.of("n1"), ECHO, "x".repeat(length), Duration.ofSeconds(5))
                    .thenRun(() -> answeredStep.accumulateAndGet(askedStep, Math::max));
        }
    }
}

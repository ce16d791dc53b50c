package io.gossip.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bench.report.Row;
import io.gossip.bench.report.Rows;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.VerboseMode;

@Tag("long")
@Tag("full")
class ConvergenceBenchmarkTest {
    private static final int NODES = 16;
    private static final int ITERATIONS = 3;

    private final ConvergenceBenchmark.Cluster cluster = new ConvergenceBenchmark.Cluster();

    /** The simulation is seeded, so every fork repeats the convergences of this JVM. */
    @Test
    void shouldReportTheMeanOfOneConvergenceWhenThereAreSeveralForksAndIterations() throws RunnerException {
        cluster.nodes = NODES;
        cluster.setUp();
        double virtualMs = 0;
        double kibPerNode = 0;
        for (int i = 0; i < ITERATIONS; i++) {
            final ConvergenceBenchmark.Virtual virtual = new ConvergenceBenchmark.Virtual();
            cluster.settle();
            new ConvergenceBenchmark().converge(cluster, virtual);
            virtualMs += virtual.virtualMs;
            kibPerNode += virtual.kibPerNode;
        }
        assertTrue(virtualMs > 0 && kibPerNode > 0);

        System.setProperty("jmh.ignoreLock", "true");
        final Row row = Rows.of(new Runner(new OptionsBuilder()
                                .include("ConvergenceBenchmark.converge")
                                .param("nodes", Integer.toString(NODES))
                                .forks(2)
                                .warmupIterations(0)
                                .measurementIterations(ITERATIONS)
                                .shouldFailOnError(true)
                                .verbosity(VerboseMode.SILENT)
                                .build())
                        .run())
                .get(0);
        assertEquals(virtualMs / ITERATIONS, row.counters().get("virtualMs"), 1e-6);
        assertEquals(kibPerNode / ITERATIONS, row.counters().get("kibPerNode"), 1e-6);
    }

    @Test
    void shouldFailTheCheckUntilTheWritesHaveArrived() {
        cluster.nodes = NODES;
        cluster.setUp();
        cluster.write();
        assertThrows(IllegalStateException.class, cluster::check);
        cluster.converge();
        cluster.check();
    }
}

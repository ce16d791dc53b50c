package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeStatus;
import io.gossip.StoreKey;
import io.gossip.sim.experiment.Experiment;
import io.gossip.sim.experiment.ExperimentResult;
import io.gossip.sim.experiment.ExperimentSettings;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LatencyShape;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.scenario.Scenarios;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs the examples of docs/testing.md. */
class SimulationExampleTest {

    @Test
    void shouldSpreadAValueAndSeeACrashWhenPacketsGetLost() {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(20)
                .seed(42)
                .link(LinkModel.lan().withLoss(0.05))
                .start();
        cluster.await("all see all", cluster.views()::allSeeTheLive, Duration.ofSeconds(30));

        final StoreKey<String> load = StoreKey.utf8("load");
        cluster.write("n7", load, "0.93");
        cluster.await(
                "the value is everywhere", () -> cluster.views().allHold("n7", load, "0.93"), Duration.ofSeconds(5));

        cluster.crash("n7");
        final Duration took = cluster.await(
                "n7 is down", () -> cluster.views().allSee("n7", NodeStatus.DOWN), Duration.ofSeconds(30));

        cluster.restart("n7");
        cluster.await("n7 is back", cluster.views()::allSeeTheLive, Duration.ofSeconds(30));

        assertTrue(took.compareTo(Duration.ofSeconds(15)) < 0, () -> "took=" + took);
        assertEquals(2, cluster.node("n7").life());
    }

    @Test
    void shouldFillTheLinkOfARegion() {
        final VirtualCluster cluster =
                VirtualCluster.builder().nodes(Regions.ids(30, 3)).seed(42).start();
        final LinkModel ocean = LinkModel.of(Duration.ofMillis(40), Duration.ofMillis(48), LatencyShape.UNIFORM);
        final Regions regions = Regions.connect(cluster, ocean);
        cluster.await("all see all", cluster.views()::allSeeTheLive, Duration.ofMinutes(1));

        regions.narrow(Bandwidth.ofKilobits(512)); // limits the last region's link both ways, with a 500 ms queue
        regions.fill(); // competing traffic keeps most of the queue full
        cluster.run(Duration.ofSeconds(10));
        regions.relieve();
        final long before = regions.bytes(); // the bytes sent between regions so far
        cluster.run(Duration.ofSeconds(30));

        assertTrue(regions.bytes() > before);
    }

    @Test
    void shouldMeasureHowSoonCrashesAreDetected() {
        final ExperimentSettings settings = ExperimentSettings.of(Scenarios.named("crash"), 20)
                .withAffected(3)
                .withLink(LinkModel.lan().withLoss(0.05));
        final ExperimentResult result = Experiment.run(settings, 42, (phase, elapsed) -> {});
        final List<Duration> detections = result.verdicts().detections();

        assertEquals(3 * 17, detections.size());
    }
}

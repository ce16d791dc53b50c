package io.gossip.sim.experiment;

import io.gossip.spi.Arguments;
import java.time.Duration;
import java.util.List;

/**
 * What nodes told of each other while a scenario went on.
 *
 * @param detections for each fault and each healthy node that told of it while it lasted: how long after its beginning; sorted
 * @param firstDetections the same for the first to tell of each fault; sorted
 * @param faults how many there were: crashes, cuts, each time that a node was slow
 * @param falsePositives how often any node told that a healthy one had failed
 * @param falsePositivesAtHealthy those of them that a healthy node told
 * @param suspicionsAtHealthy how often a healthy node suspected a healthy one
 */
public record Verdicts(
        List<Duration> detections,
        List<Duration> firstDetections,
        int faults,
        long falsePositives,
        long falsePositivesAtHealthy,
        long suspicionsAtHealthy) {
    /** Copies the lists. */
    public Verdicts {
        detections = Arguments.copyOf(detections, "detections");
        firstDetections = Arguments.copyOf(firstDetections, "firstDetections");
    }
}

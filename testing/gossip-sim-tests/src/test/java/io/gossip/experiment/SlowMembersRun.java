package io.gossip.experiment;

import io.gossip.sim.experiment.Experiment;
import io.gossip.sim.experiment.ExperimentResult;
import io.gossip.sim.experiment.ExperimentSettings;
import io.gossip.sim.scenario.SlowMembers;
import java.time.Duration;

/**
 * One run of a cluster in which some nodes are slow.
 *
 * @param detector what is measured
 * @param slow how many nodes are slow
 * @param anomaly for how long at a time
 * @param seed everything random follows from it
 */
record SlowMembersRun(Detector detector, int slow, Duration anomaly, long seed) {

    SlowMembersResult run(final int nodes, final Duration span) {
        final ExperimentSettings settings = ExperimentSettings.of(new SlowMembers(anomaly), nodes)
                .withAffected(slow)
                .withDuration(span)
                .withIntervals(detector.intervals())
                .withLifeguard(detector.lifeguard());
        final ExperimentResult result = Experiment.run(settings, seed, (phase, elapsed) -> {});
        return new SlowMembersResult(
                result.verdicts().falsePositives(),
                result.verdicts().falsePositivesAtHealthy(),
                result.outgoings().packets(),
                result.outgoings().bytes(),
                result.verdicts().firstDetections().stream()
                        .map(Duration::toMillis)
                        .toList());
    }
}

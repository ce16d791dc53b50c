package io.gossip.sim.experiment;

import io.gossip.spi.Arguments;
import java.time.Duration;
import java.util.List;

/**
 * What came of one run.
 *
 * @param seed everything random follows from it
 * @param joined how long it took from the start of all nodes until each knew all
 * @param isConverged whether all writes reached all, and all live nodes showed exactly the live ones as up in the end
 * @param agreed how long the latter took after the scenario was over
 * @param verdicts who was told dead
 * @param spreads how writes spread, in their order
 * @param outgoings what was sent
 * @param traceHash of the whole run: equal for equal runs
 */
public record ExperimentResult(
        long seed,
        Duration joined,
        boolean isConverged,
        Duration agreed,
        Verdicts verdicts,
        List<Spread> spreads,
        Outgoings outgoings,
        long traceHash) {
    /** Copies the list. */
    public ExperimentResult {
        spreads = Arguments.copyOf(spreads, "spreads");
    }
}

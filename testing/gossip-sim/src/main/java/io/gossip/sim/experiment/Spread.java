package io.gossip.sim.experiment;

import io.gossip.spi.Arguments;
import java.time.Duration;
import java.util.List;

/**
 * How a write, or several of one moment, reached the nodes.
 *
 * @param writes how many nodes wrote
 * @param arrivals for each node that lived to the end, how long it took until it had them all; sorted
 * @param isComplete whether all nodes got them in time
 * @param bytesPerNode sent by each node until then on average, everything counted
 * @param copies how often each write reached each other node on average until then; 1 is the least that does
 */
public record Spread(int writes, List<Duration> arrivals, boolean isComplete, double bytesPerNode, double copies) {
    /** Copies the list. */
    public Spread {
        arrivals = Arguments.copyOf(arrivals, "arrivals");
    }

    /** {@return until the last node had them; zero when none did} */
    public Duration took() {
        return arrivals.isEmpty() ? Duration.ZERO : arrivals.get(arrivals.size() - 1);
    }
}

package io.gossip.sim.experiment;

import io.gossip.InvalidValueException;
import io.gossip.sim.Regions;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.network.Bandwidth;
import io.gossip.sim.network.LatencyShape;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.time.VirtualTime;
import io.gossip.spi.Arguments;
import java.time.Duration;
import java.util.Optional;

/**
 * The network topology of an experiment. Immutable.
 *
 * @param regions the number of equally large regions, at least 1
 * @param roundTrip the round-trip time between regions, to which jitter adds up to a fifth
 * @param bandwidth the bandwidth of the last region's link in each direction
 */
public record Layout(int regions, Duration roundTrip, Bandwidth bandwidth) {
    /** One data centre. */
    public static final Layout ONE_REGION = new Layout(1, Duration.ZERO, Bandwidth.UNLIMITED);

    private static final double JITTER = 0.2;

    /**
     * Validates the components.
     *
     * @throws InvalidValueException if a component is null or out of range
     */
    public Layout {
        Arguments.inRange(regions, 1, Regions.MAX_REGIONS, "regions");
        VirtualTime.notNegative(roundTrip, "roundTrip");
        Arguments.notNull(bandwidth, "bandwidth");
    }

    /** {@return the link model between regions, with the given packet loss} */
    public LinkModel between(final double loss) {
        final Duration shortest = roundTrip.dividedBy(2);
        final Duration longest = Duration.ofNanos((long) (shortest.toNanos() * (1 + JITTER)));
        return LinkModel.of(shortest, longest, LatencyShape.UNIFORM).withLoss(loss);
    }

    Optional<Regions> connect(final VirtualCluster cluster) {
        if (regions == 1) {
            return Optional.empty();
        }
        final Regions connected = Regions.connect(cluster, between(0));
        connected.narrow(bandwidth);
        return Optional.of(connected);
    }
}

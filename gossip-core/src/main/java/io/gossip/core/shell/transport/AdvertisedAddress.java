package io.gossip.core.shell.transport;

import io.gossip.GossipException;
import io.gossip.NodeAddress;
import io.gossip.core.node.NodeMemory;
import io.gossip.core.shell.address.OwnAddress;
import io.gossip.core.shell.monitoring.AsyncNodeLog;
import io.gossip.core.shell.seeds.SeedFeed;
import io.gossip.core.shell.system.Upkeep;
import io.gossip.spi.TransportConfiguration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Adds the advertised address to a transport configuration that binds to a wildcard and has none. The address is derived from the
 * route to the seeds each time a transport is opened. Thread-safe, and may block.
 */
public final class AdvertisedAddress implements UnaryOperator<TransportConfiguration> {
    private final OwnAddress own;
    private final SeedFeed seeds;
    private final long timeoutNs;
    private volatile Collection<NodeAddress> asked = List.of();

    /** Signals that no route to a peer is known yet. */
    public static final class NotYetException extends GossipException {
        private static final long serialVersionUID = 1L;

        NotYetException(final String message) {
            super(message);
        }
    }

    /** Creates an instance that waits up to {@code timeoutNs} for the first results of the seed sources. */
    public AdvertisedAddress(final OwnAddress own, final SeedFeed seeds, final long timeoutNs) {
        this.own = own;
        this.seeds = seeds;
        this.timeoutNs = timeoutNs;
    }

    /** Sets the seeds that were passed to the current start, in addition to those of the sources. */
    public void asked(final Collection<NodeAddress> addresses) {
        asked = addresses;
    }

    /** Returns the task that keeps the address current while the node runs. */
    public Upkeep watch(final TransportGate gate, final NodeMemory memory, final AsyncNodeLog log, final long nowNs) {
        return new AddressWatch(own, gate, memory, seeds, log, nowNs);
    }

    /**
     * Completes the configuration.
     *
     * @throws NotYetException if the address cannot be determined yet
     */
    @Override
    public TransportConfiguration apply(final TransportConfiguration configuration) {
        final boolean hasSeeds = seeds.hasSources() || !asked.isEmpty();
        if (own.isConfigured() || !hasSeeds) {
            // Without seeds, the transport reports a missing address itself.
            return configuration;
        }
        seeds.awaitAnswers(timeoutNs);
        final Set<NodeAddress> known = new LinkedHashSet<>(asked);
        known.addAll(seeds.all());
        final Optional<NodeAddress> found = own.find(known);
        if (found.isEmpty()) {
            throw new NotYetException("the address to advertise cannot be derived from the seeds: set advertise, bind="
                    + configuration.bind() + " seeds=" + known);
        }
        return new TransportConfiguration(configuration.bind(), found, configuration.options());
    }
}

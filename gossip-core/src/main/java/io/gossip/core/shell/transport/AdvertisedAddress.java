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
 * What the transport is opened with. Where the user binds to all addresses and does not say which to tell others, it is found by the
 * way to the seeds, anew for each opening. Any thread that may wait.
 */
public final class AdvertisedAddress implements UnaryOperator<TransportConfiguration> {
    private final OwnAddress own;
    private final SeedFeed seeds;
    private final long patienceNs;
    private volatile Collection<NodeAddress> asked = List.of();

    /** None of the ways to others is known yet. */
    public static final class NotYetException extends GossipException {
        private static final long serialVersionUID = 1L;

        NotYetException(final String message) {
            super(message);
        }
    }

    /** @param patienceNs longest wait for the seeds' first answers */
    public AdvertisedAddress(final OwnAddress own, final SeedFeed seeds, final long patienceNs) {
        this.own = own;
        this.seeds = seeds;
        this.patienceNs = patienceNs;
    }

    /** Whom the present start contacts besides those that the sources know. */
    public void asked(final Collection<NodeAddress> addresses) {
        asked = addresses;
    }

    /** @return what looks after it from now on, while a run goes on */
    public Upkeep watch(final TransportGate gate, final NodeMemory memory, final AsyncNodeLog log, final long nowNs) {
        return new AddressWatch(own, gate, memory, seeds, log, nowNs);
    }

    /** @throws NotYetException when it cannot be told yet */
    @Override
    public TransportConfiguration apply(final TransportConfiguration configuration) {
        final boolean isAnybodyKnown = seeds.hasSources() || !asked.isEmpty();
        if (own.isSaid() || !isAnybodyKnown) {
            // With nobody to go by it is the transport that says what is missing.
            return configuration;
        }
        seeds.awaitAnswers(patienceNs);
        final Set<NodeAddress> known = new LinkedHashSet<>(asked);
        known.addAll(seeds.all());
        final Optional<NodeAddress> found = own.find(known);
        if (found.isEmpty()) {
            throw new NotYetException("no seed shows which address of this machine others reach: set advertise, bind="
                    + configuration.bind() + " seeds=" + known);
        }
        return new TransportConfiguration(configuration.bind(), found, configuration.options());
    }
}

package io.gossip.core.shell.transport;

import io.gossip.GossipException;
import io.gossip.NodeAddress;
import io.gossip.core.shell.address.OwnAddress;
import io.gossip.core.shell.seeds.SeedFeed;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Derives the advertised address of a node that binds to a wildcard from the route to its seeds. Thread-safe.
 *
 * @param own the configured addresses
 * @param seeds the seeds that were passed to the start
 * @param sources supplies further seeds
 * @param timeout how long to wait for the first results of the sources
 */
public record AdvertisedAddress(OwnAddress own, List<NodeAddress> seeds, SeedFeed sources, Duration timeout) {
    /** Signals that no route to a peer is known yet. */
    static final class NotYetException extends GossipException {
        private static final long serialVersionUID = 1L;

        NotYetException(final String message) {
            super(message);
        }
    }

    /**
     * Returns the address, or empty if it is configured or there are no seeds. In the latter case the transport reports a missing
     * address itself. May block.
     *
     * @throws NotYetException if the address cannot be determined yet
     */
    Optional<NodeAddress> derive() {
        if (own.isConfigured() || (seeds.isEmpty() && !sources.hasSources())) {
            return Optional.empty();
        }
        sources.awaitAnswers(timeout.toNanos());
        final Set<NodeAddress> known = new LinkedHashSet<>(seeds);
        known.addAll(sources.all());
        final Optional<NodeAddress> found = own.find(known);
        if (found.isEmpty()) {
            throw new NotYetException("the address to advertise cannot be derived from the seeds: set advertise, bind="
                    + own.bind + " seeds=" + known);
        }
        return found;
    }
}

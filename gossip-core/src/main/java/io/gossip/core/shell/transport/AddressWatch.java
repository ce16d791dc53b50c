package io.gossip.core.shell.transport;

import io.gossip.NodeAddress;
import io.gossip.core.node.GossipNode;
import io.gossip.core.node.NodeMemory;
import io.gossip.core.shell.address.OwnAddress;
import io.gossip.core.shell.monitoring.AsyncNodeLog;
import io.gossip.core.shell.seeds.SeedFeed;
import io.gossip.core.shell.system.Upkeep;
import io.gossip.core.task.TimedTask;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Updates an automatically chosen advertised address when the routes change, for example after a new DHCP lease. Every few seconds
 * it checks the route to one peer, and to more if that route has changed. The address is kept while any checked route uses it.
 */
public final class AddressWatch implements Upkeep {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(3);
    /** Maximum number of routes per check. */
    private static final int MAX_ROUTES = 16;

    private final OwnAddress own;
    private final TransportGate gate;
    private final NodeMemory memory;
    private final SeedFeed seeds;
    private final AsyncNodeLog log;
    private long nextNs;
    /** The last peer whose route used the advertised address. */
    private Optional<NodeAddress> witness = Optional.empty();

    /** Creates the task, which never runs if the advertised address is configured. */
    public AddressWatch(
            final OwnAddress own,
            final TransportGate gate,
            final NodeMemory memory,
            final SeedFeed seeds,
            final AsyncNodeLog log,
            final long nowNs) {
        this.own = own;
        this.gate = gate;
        this.memory = memory;
        this.seeds = seeds;
        this.log = log;
        this.nextNs = own.isConfigured() ? TimedTask.NEVER : nowNs + INTERVAL_NS;
    }

    @Override
    public int run(final GossipNode node, final long nowNs) {
        if (nowNs < nextNs) {
            return 0;
        }
        nextNs = nowNs + INTERVAL_NS;
        final NodeAddress advertised = gate.localAddress();
        final Optional<NodeAddress> current = Optional.of(new NodeAddress(advertised.host(), 0));
        if (!gate.isOpen() || isWitnessed(current)) {
            return 0;
        }
        final Optional<NodeAddress> another = findAnother(current);
        if (another.isEmpty()) {
            return 0;
        }
        gate.moveTo(new NodeAddress(another.get().host(), advertised.port()));
        node.onMoved();
        log.onMoved();
        return 1;
    }

    private boolean isWitnessed(final Optional<NodeAddress> current) {
        return witness.isPresent() && own.towards(witness.get()).equals(current);
    }

    /** Returns a new address, or empty if the current one is still in use or there is no route to any peer. */
    private Optional<NodeAddress> findAnother(final Optional<NodeAddress> current) {
        Optional<NodeAddress> first = Optional.empty();
        int routes = 0;
        for (final NodeAddress other : others()) {
            final Optional<NodeAddress> route = routes++ < MAX_ROUTES ? own.towards(other) : Optional.empty();
            if (route.isPresent() && route.equals(current)) {
                witness = Optional.of(other);
                return Optional.empty();
            }
            first = first.isPresent() ? first : route;
        }
        return first;
    }

    private Collection<NodeAddress> others() {
        final Set<NodeAddress> others = new LinkedHashSet<>();
        for (final NodeAddress member : memory.knownPeers()) {
            others.addAll(gate.addressesOf(member));
        }
        others.addAll(seeds.all());
        return others;
    }

    @Override
    public long deadlineNs() {
        return nextNs;
    }
}

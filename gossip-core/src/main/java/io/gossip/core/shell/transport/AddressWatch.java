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
 * Sees to it that others are told an address at which they reach this node, where that is left to it. A network card may lose its link,
 * a lease may end, and a process may start before its network does. So the routing table is asked every few seconds for the way to one
 * other member, and for those to more where it leads over another address than before. The address stays as long as any way leads over
 * it.
 */
final class AddressWatch implements Upkeep {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(3);
    /** Ways that are asked for in one look. */
    private static final int MAX_WAYS = 16;

    private final OwnAddress own;
    private final TransportGate gate;
    private final NodeMemory memory;
    private final SeedFeed seeds;
    private final AsyncNodeLog log;
    private long nextNs;
    /** Where the way led over the address that others are told, the last time. */
    private Optional<NodeAddress> witness = Optional.empty();

    /**
     * @param own finds ways
     * @param gate whose address others are told
     * @param memory knows the members
     * @param seeds may know others while there are none
     * @param log told of a new address
     * @param nowNs the present
     */
    AddressWatch(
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
        this.nextNs = own.isSaid() ? TimedTask.NEVER : nowNs + INTERVAL_NS;
    }

    @Override
    public int run(final GossipNode node, final long nowNs) {
        if (nowNs < nextNs) {
            return 0;
        }
        nextNs = nowNs + INTERVAL_NS;
        final NodeAddress told = gate.localAddress();
        final Optional<NodeAddress> present = Optional.of(new NodeAddress(told.host(), 0));
        if (!gate.isOpen() || isWitnessed(present)) {
            return 0;
        }
        final Optional<NodeAddress> another = findAnother(present);
        if (another.isEmpty()) {
            return 0;
        }
        gate.moveTo(new NodeAddress(another.get().host(), told.port()));
        node.onMoved();
        log.onMoved();
        return 1;
    }

    private boolean isWitnessed(final Optional<NodeAddress> present) {
        return witness.isPresent() && own.towards(witness.get()).equals(present);
    }

    /** Returns nothing when there is no way to anybody: then no address is better than another. */
    private Optional<NodeAddress> findAnother(final Optional<NodeAddress> present) {
        Optional<NodeAddress> first = Optional.empty();
        int ways = 0;
        for (final NodeAddress other : others()) {
            final Optional<NodeAddress> way = ways++ < MAX_WAYS ? own.towards(other) : Optional.empty();
            if (way.isPresent() && way.equals(present)) {
                witness = Optional.of(other);
                return Optional.empty();
            }
            first = first.isPresent() ? first : way;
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

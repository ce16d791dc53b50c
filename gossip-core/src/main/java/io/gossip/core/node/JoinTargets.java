package io.gossip.core.node;

import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.core.join.Joiner;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The addresses that a node contacts each time it goes online. Protocol thread only. */
final class JoinTargets {
    private final NodeMemory memory;

    /** The seeds, each with the number of calls that have asked for it. */
    private final Map<NodeAddress, Integer> seeds = new LinkedHashMap<>();

    private Set<NodeAddress> discovered = Set.of();
    private List<NodeAddress> formerMembers = List.of();

    /** Whether a seed source has not given its addresses yet. */
    boolean areUnresolved;

    JoinTargets(final NodeMemory memory) {
        this.memory = memory;
    }

    /** A node that is restarted with seeds may be meant for another cluster, so only one without any returns to its former cluster. */
    void onStart(final Collection<NodeAddress> contacts) {
        if (contacts.isEmpty() && memory.hasRun()) {
            addSeeds(memory.formerSeeds);
            rememberMembers();
        }
        addSeeds(contacts);
    }

    void addSeeds(final Collection<NodeAddress> contacts) {
        for (final NodeAddress seed : contacts) {
            seeds.put(seed, seeds.getOrDefault(seed, 0) + 1);
        }
        memory.formerSeeds = List.copyOf(seeds.keySet());
    }

    /** Undoes one addition of a seed, and returns whether the address is no seed afterwards. */
    boolean removeSeed(final NodeAddress seed) {
        final boolean isGone = seeds.computeIfPresent(seed, (same, calls) -> calls == 1 ? null : calls - 1) == null;
        memory.formerSeeds = List.copyOf(seeds.keySet());
        return isGone;
    }

    /** Replaces the addresses that the seed sources have found. */
    void onDiscovered(final Set<NodeAddress> addresses) {
        discovered = addresses;
    }

    /** Keeps the addresses of the members that were published last. */
    void rememberMembers() {
        formerMembers = memory.snapshots.knownPeers(memory.config.limits().maxOwners());
    }

    void addTo(final Joiner joiner, final long nowNs) {
        for (final NodeAddress seed : seeds.keySet()) {
            joiner.addSeed(seed, nowNs);
        }
        for (final Map.Entry<NodeAddress, Optional<NodeId>> peer :
                memory.durability.storedPeers().entrySet()) {
            joiner.addStored(peer.getKey(), peer.getValue(), nowNs);
        }
        joiner.found(discovered, nowNs);
        for (final NodeAddress address : formerMembers) {
            joiner.addKnown(address, nowNs);
        }
    }
}

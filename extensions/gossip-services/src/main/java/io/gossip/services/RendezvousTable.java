package io.gossip.services;

import io.gossip.NodeId;
import io.gossip.spi.service.PlaceRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Assigns hash slots to members by weighted rendezvous hashing (Thaler and Ravishankar, <i>Using Name-Based Mappings to Increase Hit
 * Rates</i>, 1998). The same records give the same table on every machine. Thread-safe.
 */
final class RendezvousTable {
    /** Enough slots to keep the shares of 50 members equal within a few percent. */
    static final int SLOTS = 1 << 16;

    private static final long GOLDEN_GAMMA = 0x9E3779B97F4A7C15L;
    private static final int DOUBLE_BITS = 53;

    final Map<NodeId, PlaceRecord> members;
    private final int copies;
    /** Computed lazily. The race is harmless: both threads compute the same immutable list. */
    private final List<NodeId>[] slots;

    private record Ranked(NodeId node, String zone, double score) {}

    @SuppressWarnings({"unchecked", "rawtypes"})
    RendezvousTable(final Map<NodeId, PlaceRecord> members, final int copies) {
        this.members = Collections.unmodifiableMap(new TreeMap<>(members));
        this.copies = copies;
        this.slots = new List[SLOTS];
    }

    /** Returns the owners of the key with this hash, primary first. */
    List<NodeId> owners(final long hash) {
        final int slot = (int) (mix(hash) >>> (Long.SIZE - 16));
        final List<NodeId> cached = slots[slot];
        return cached == null ? computeOwners(slot) : cached;
    }

    List<NodeId> ownersOfSlot(final int slot) {
        return slots[slot] == null ? computeOwners(slot) : slots[slot];
    }

    private List<NodeId> computeOwners(final int slot) {
        final List<Ranked> ranked = new ArrayList<>();
        members.forEach(
                (node, record) -> ranked.add(new Ranked(node, record.zone(), score(slot, node, record.weight()))));
        ranked.sort(Comparator.comparingDouble(Ranked::score).thenComparing(Ranked::node));
        final List<NodeId> owners = new ArrayList<>();
        final Set<String> zones = new HashSet<>();
        while (owners.size() < copies && !ranked.isEmpty()) {
            // Take the best member of a zone without a replica. Once every zone has one, start another round.
            final Ranked next = ranked.stream()
                    .filter(one -> !zones.contains(one.zone))
                    .findFirst()
                    .orElse(null);
            if (next == null) {
                zones.clear();
            } else {
                ranked.remove(next);
                zones.add(next.zone);
                owners.add(next.node);
            }
        }
        slots[slot] = List.copyOf(owners);
        return slots[slot];
    }

    /** Returns an exponential variate whose rate is the weight. The chance to have the lowest score is proportional to the weight. */
    private static double score(final int slot, final NodeId node, final int weight) {
        final long drawn = mix(mix(slot) ^ hash(node.value())) >>> (Long.SIZE - DOUBLE_BITS);
        // StrictMath is the same on every machine, Math is not.
        return -StrictMath.log((drawn + 0.5) / (1L << DOUBLE_BITS)) / weight;
    }

    private static long hash(final String text) {
        long hash = GOLDEN_GAMMA;
        for (int i = 0; i < text.length(); i++) {
            hash = mix(hash ^ text.charAt(i));
        }
        return hash;
    }

    /** The finalizer of SplitMix64 (Steele, Lea and Flood, 2014): every bit of the input changes half of the output. */
    private static long mix(final long value) {
        final long seeded = value + GOLDEN_GAMMA;
        final long once = (seeded ^ seeded >>> 30) * 0xBF58476D1CE4E5B9L;
        final long twice = (once ^ once >>> 27) * 0x94D049BB133111EBL;
        return twice ^ twice >>> 31;
    }
}

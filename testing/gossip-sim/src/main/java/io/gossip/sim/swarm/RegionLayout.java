package io.gossip.sim.swarm;

import io.gossip.NodeId;
import io.gossip.sim.VirtualNode;
import java.util.random.RandomGenerator;

/**
 * The regions of a swarm run. Members belong to them in turn.
 *
 * @param count the number of regions
 * @param latencyMillis the one-way latency between two regions
 * @param hasZones whether the members publish their regions as zones
 * @param witness the number of the member that has the last region to itself, or {@link #NO_WITNESS}
 */
record RegionLayout(int count, int latencyMillis, boolean hasZones, int witness) {
    static final int NO_WITNESS = -1;
    static final RegionLayout SINGLE = new RegionLayout(1, 0, false, NO_WITNESS);

    /** Draws several regions for one seed in four. */
    static RegionLayout draw(final RandomGenerator random) {
        return random.nextInt(4) > 0
                ? SINGLE
                : new RegionLayout(
                        Draw.oneOf(random, 2, 3), Draw.oneOf(random, 10, 40, 75), random.nextInt(4) > 0, NO_WITNESS);
    }

    /** Returns the region of a member, whose id is a letter and a number. */
    int regionOf(final VirtualNode node) {
        return regionOf(node.id());
    }

    int regionOf(final NodeId id) {
        final int number = Integer.parseInt(id.value().substring(1));
        if (witness == NO_WITNESS) {
            return number % count;
        }
        return number == witness ? count - 1 : number % (count - 1);
    }

    int latencyMillis(final VirtualNode from, final VirtualNode to) {
        return count == 1 || regionOf(from) == regionOf(to) ? 0 : latencyMillis;
    }
}

package io.gossip.sim.swarm;

import io.gossip.sim.VirtualNode;
import java.util.random.RandomGenerator;

/**
 * The regions of a swarm run. Members belong to them in turn.
 *
 * @param count the number of regions
 * @param latencyMillis the one-way latency between two regions
 * @param hasZones whether the members publish their regions as zones
 */
record RegionLayout(int count, int latencyMillis, boolean hasZones) {
    static final RegionLayout SINGLE = new RegionLayout(1, 0, false);

    /** Draws several regions for one seed in four. */
    static RegionLayout draw(final RandomGenerator random) {
        return random.nextInt(4) > 0
                ? SINGLE
                : new RegionLayout(Draw.oneOf(random, 2, 3), Draw.oneOf(random, 10, 40, 75), random.nextInt(4) > 0);
    }

    /** Returns the region of a member, whose id is a letter and a number. */
    int regionOf(final VirtualNode node) {
        return Integer.parseInt(node.id().value().substring(1)) % count;
    }

    int latencyMillis(final VirtualNode from, final VirtualNode to) {
        return count == 1 || regionOf(from) == regionOf(to) ? 0 : latencyMillis;
    }
}

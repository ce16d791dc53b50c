package io.gossip.sim.scenario;

/** How many of a cluster's nodes are meant unless told otherwise. */
final class Share {
    private static final int ALL = 100;

    private Share() {}

    /** @return that many in a hundred, one at the least */
    static int of(final int nodes, final int percent) {
        return Math.max(1, nodes * percent / ALL);
    }
}

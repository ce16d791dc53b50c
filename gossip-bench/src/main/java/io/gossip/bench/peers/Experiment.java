package io.gossip.bench.peers;

import java.util.Locale;

/** The experiments on a cluster, in the order of execution. */
enum Experiment {
    LATENCY,
    IDLE,
    KILL,
    FREEZE;

    /** Returns the name on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

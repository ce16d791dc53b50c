package io.gossip.bench.peers;

import java.util.Locale;

/** The experiments on a cluster, in the order of execution. */
enum Experiment {
    LATENCY,
    IDLE,
    KILL,
    FREEZE,
    PAUSE,
    STARVE;

    /** Returns whether {@link PauseRun} runs the experiment. It gets a new cluster, because killed and frozen nodes do not return. */
    boolean measuresAccuracy() {
        return this == PAUSE || this == STARVE;
    }

    /** Returns the name on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

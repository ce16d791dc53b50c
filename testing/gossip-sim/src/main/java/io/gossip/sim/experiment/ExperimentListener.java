package io.gossip.sim.experiment;

import java.time.Duration;

/** Hears how far a run has come, on the thread that runs it. */
@FunctionalInterface
public interface ExperimentListener {
    /** What a run does. */
    enum Phase {
        /** The nodes find each other. */
        JOINING,
        /** The scenario happens, or is over and the nodes agree again. */
        PLAYING
    }

    /**
     * Called every tick of virtual time at the most.
     *
     * @param phase what is going on
     * @param elapsed virtual time since that began
     */
    void onProgress(Phase phase, Duration elapsed);
}

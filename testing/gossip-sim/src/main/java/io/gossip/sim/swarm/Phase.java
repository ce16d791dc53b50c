package io.gossip.sim.swarm;

/** The phases of a swarm run, in order. */
public enum Phase {
    /** Faults strike at random. Only safety can be checked. */
    FAULTS,
    /** The links among the {@linkplain SwarmRun#repaired repaired members} work again, and those members reconnect. */
    REJOIN,
    /** The repaired members must make progress, while the others stay slow, lossy or dead. */
    PROGRESS,
    /** Workloads have stopped, and the repaired members must converge. */
    DRAIN,
    /** All faults have ended. Every running member counts as repaired and must converge. */
    HEALED;

    /** {@return whether workloads start new operations in this phase} */
    public boolean isActive() {
        return compareTo(DRAIN) < 0;
    }
}

package io.gossip.sim;

/** Finds a node that asks for its next cycle at once, again and again. A real one would keep a core busy; a virtual one only makes a run slow. */
final class SpinWatch {
    /** Cycles in a row, each at a time of its own. A large job that is done in slices takes far fewer. */
    static final int MAX_CYCLES = 10_000;

    private static final long AT_ONCE_NS = 1_000;

    private long cycleNs;
    private int cycles;

    void onCycle(final long nowNs) {
        cycles += nowNs == cycleNs ? 0 : 1;
        cycleNs = nowNs;
    }

    /** @return whether the node has not rested for {@link #MAX_CYCLES}, with that deadline after its last cycle */
    boolean spins(final long deadlineNs) {
        cycles = deadlineNs < cycleNs + AT_ONCE_NS ? cycles : 0;
        return cycles > MAX_CYCLES;
    }
}

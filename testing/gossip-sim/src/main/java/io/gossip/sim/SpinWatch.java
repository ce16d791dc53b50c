package io.gossip.sim;

/**
 * Detects a node that keeps scheduling its next cycle immediately. In production it would occupy a core, but a simulation would only
 * be slow.
 */
final class SpinWatch {
    /** Maximum number of consecutive busy cycles. Legitimate work that is done in slices needs far fewer. */
    static final int MAX_CYCLES = 10_000;

    private static final long AT_ONCE_NS = 1_000;

    private long cycleNs;
    private int cycles;

    void onCycle(final long nowNs) {
        cycles += nowNs == cycleNs ? 0 : 1;
        cycleNs = nowNs;
    }

    /** Takes the node's next deadline, and returns whether it has been busy for more than {@link #MAX_CYCLES}. */
    boolean spins(final long deadlineNs) {
        cycles = deadlineNs < cycleNs + AT_ONCE_NS ? cycles : 0;
        return cycles > MAX_CYCLES;
    }
}

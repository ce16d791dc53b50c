package io.gossip.core.shell.system;

/** Measures suspensions of the machine, which the monotonic clock may not include. */
@FunctionalInterface
public interface Suspensions {
    /** Returns the time spent suspended since the last call, or 0. The protocol thread calls this in every cycle. */
    long spanNs(long nowNs);

    /**
     * Returns whether the last {@link #spanNs} found a jump of the wall clock alone. Either the clock was set, or a hypervisor
     * paused or restored the machine.
     */
    default boolean hasLeapt() {
        return false;
    }

    /** Returns the total time spent suspended since the first call. Thread-safe. */
    default long totalNs(final long nowNs) {
        return 0;
    }
}

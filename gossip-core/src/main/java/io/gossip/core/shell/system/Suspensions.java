package io.gossip.core.shell.system;

/** Tells when the machine was suspended, of which the monotonic clock may show nothing. */
@FunctionalInterface
public interface Suspensions {
    /**
     * Asked in each cycle. Protocol thread only.
     *
     * @param nowNs what the monotonic clock shows
     * @return for how long it has stood still since the last call, 0 when it has not
     */
    long spanNs(long nowNs);

    /**
     * Asked after that.
     *
     * @return whether the wall clock alone has gone ahead meanwhile. Somebody has set it; or the machine itself has stood still, or begun again
     *     from an earlier state, and nothing in it knows
     */
    default boolean hasLeapt() {
        return false;
    }

    /**
     * The same for everybody else, any thread.
     *
     * @param nowNs what the monotonic clock shows
     * @return for how long it has stood still since the first call
     */
    default long totalNs(final long nowNs) {
        return 0;
    }
}

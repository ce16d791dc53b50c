package io.gossip.core.net.stream;

/** Passes the events of this package to the counters of a transport. Called on any thread. */
@FunctionalInterface
public interface SocketCounters {
    /** Adds to a counter. */
    void add(SocketCounter counter, long delta);

    /** Counts one event. */
    default void increment(final SocketCounter counter) {
        add(counter, 1);
    }
}

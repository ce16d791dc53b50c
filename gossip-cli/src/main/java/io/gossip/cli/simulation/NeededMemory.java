package io.gossip.cli.simulation;

import io.gossip.GossipException;
import io.gossip.LimitExceededException;
import io.gossip.cli.report.Numbers;

/** What a simulation needs: every node holds something about every other. */
final class NeededMemory {
    /** Of heap, at the least: each node's member and record of each other. */
    private static final long BYTES_PER_PAIR = 200;

    private static final long BYTES_PER_NODE = 50_000;
    private static final double BYTES_PER_GB = 1e9;

    private NeededMemory() {}

    /**
     * Refuses what cannot end well before hours were spent on it.
     *
     * @param heapBytes what the JVM may take
     * @throws LimitExceededException when it is surely not enough
     */
    static void check(final SimulationSettings settings, final long heapBytes) {
        for (final Point point : settings.points()) {
            final long nodes = point.nodes();
            final long needed = settings.jobs() * (nodes * nodes * BYTES_PER_PAIR + nodes * BYTES_PER_NODE);
            if (needed > heapBytes) {
                throw new LimitExceededException(
                        message(point, heapBytes) + " needed=" + Numbers.of(needed / BYTES_PER_GB) + " GB at least");
            }
        }
    }

    /** @return what to tell when it was not enough after all */
    static GossipException exhausted(final Point point, final Throwable cause) {
        return new GossipException(message(point, Runtime.getRuntime().maxMemory()), cause);
    }

    private static String message(final Point point, final long heapBytes) {
        return "not enough memory: use fewer nodes or jobs, or enlarge the heap with JAVA_TOOL_OPTIONS=-Xmx..., nodes="
                + point.nodes() + " heap=" + Numbers.of(heapBytes / BYTES_PER_GB) + " GB";
    }
}

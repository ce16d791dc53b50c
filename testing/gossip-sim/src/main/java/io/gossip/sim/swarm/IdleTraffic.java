package io.gossip.sim.swarm;

import io.gossip.MessageLimits;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.spi.Lane;
import java.time.Duration;
import java.util.Arrays;

/** Checks that a cluster without a workload sends no more than a new one. */
final class IdleTraffic {
    private static final Duration IDLE_WINDOW = Duration.ofSeconds(4);
    private static final int IDLE_WINDOWS = 10;
    private static final int IDLE_BYTES_PER_SECOND = 400;
    private static final double IDLE_TOLERANCE = 1.5;

    private IdleTraffic() {}

    /** Path tests and the removal of failed members cause some late traffic, so only half of the windows must be idle. */
    static void check(final SwarmRun run) {
        // An owner deletes its events after keepEvents, and purges a tombstone within twice the grace time.
        final Duration cleanupTime = MessageLimits.defaults()
                .keepEvents()
                .plus(run.settings.retention().tombstoneGrace().multipliedBy(2));
        final long[] windows = measureWindows(run, cleanupTime);
        if (median(windows) > IDLE_BYTES_PER_SECOND) {
            // Long paths and encryption raise the idle level, by indirect probes and by new sessions.
            final double limit = IDLE_TOLERANCE * median(measureWindows(undisturbedCluster(run), Duration.ZERO));
            if (median(windows) > limit) {
                run.fail("traffic is not back at idle, bytes per node and second=" + Arrays.toString(windows)
                        + " limit=" + Math.round(limit));
            }
        }
    }

    /** Returns a settled cluster with the same settings, members and links, which has had neither writes nor faults. */
    private static SwarmRun undisturbedCluster(final SwarmRun run) {
        final SwarmRun twin = run.startTwin();
        twin.cluster().run(run.timing.ofRounds(Duration.ofMinutes(1)));
        return twin;
    }

    /**
     * Returns the bytes that a running member sends per second, for each window. Deleting old events and purging tombstones are writes that
     * must reach all members, and each owner makes them on its own schedule. A window with a write is therefore measured again, unless it
     * begins after the cleanup time.
     */
    private static long[] measureWindows(final SwarmRun run, final Duration cleanupTime) {
        final VirtualCluster measured = run.cluster();
        final Duration window = run.timing.ofRounds(IDLE_WINDOW);
        final Duration cleanupEnd = measured.elapsed().plus(cleanupTime);
        final long members =
                measured.nodes().stream().filter(VirtualNode::isLive).count();
        final long[] windows = new long[IDLE_WINDOWS];
        int count = 0;
        while (count < windows.length) {
            final boolean isCleaning = measured.elapsed().compareTo(cleanupEnd) < 0;
            final long writes = writes(measured);
            final long before = bytesSent(measured);
            measured.run(window);
            if (!isCleaning || writes(measured) == writes) {
                windows[count++] = (bytesSent(measured) - before) * 1_000 / members / window.toMillis();
            }
        }
        return windows;
    }

    /** Returns the sum of the versions of the members' own records. */
    private static long writes(final VirtualCluster measured) {
        return measured.nodes().stream()
                .filter(VirtualNode::isLive)
                .mapToLong(node -> node.store().localNodeInfo(node.id()).version())
                .sum();
    }

    static long median(final long[] windows) {
        return Arrays.stream(windows).sorted().toArray()[(windows.length - 1) / 2];
    }

    static long bytesSent(final VirtualCluster measured) {
        return measured.totalTraffic(Lane.BEST_EFFORT).bytesSent()
                + measured.totalTraffic(Lane.RELIABLE).bytesSent();
    }
}

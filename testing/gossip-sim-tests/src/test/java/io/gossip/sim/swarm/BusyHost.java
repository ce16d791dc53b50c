package io.gossip.sim.swarm;

import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import java.time.Duration;

/**
 * Deschedules a member between packets, but keeps it healthy. The pauses add up with the packets that wait, and a connection that recovers
 * from loss can deliver hundreds at once, long after the repair. A member that has fallen behind is therefore allowed to catch up.
 */
final class BusyHost {
    /** Half of the pause that the default timers tolerate. A duty cycle can still span two round trips of the longest healthy path. */
    private static final Duration MAX_LAG = Duration.ofMillis(500);

    private final VirtualCluster cluster;
    private final VirtualNode member;
    private final Duration pause;
    private Duration caughtUpAt;

    BusyHost(final VirtualCluster cluster, final VirtualNode member, final Duration pause) {
        this.cluster = cluster;
        this.member = member;
        this.pause = pause;
        caughtUpAt = cluster.elapsed();
    }

    void onStep() {
        if (!member.isDescheduled()) {
            caughtUpAt = cluster.elapsed();
        }
        final boolean isBehind = cluster.elapsed().minus(caughtUpAt).compareTo(MAX_LAG) >= 0;
        cluster.deschedule(member.id().value(), isBehind ? 0 : 0.5, pause);
    }

    void end() {
        cluster.deschedule(member.id().value(), 0, pause);
    }
}

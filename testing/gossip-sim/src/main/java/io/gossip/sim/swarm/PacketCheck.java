package io.gossip.sim.swarm;

import io.gossip.NodeId;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.Traffic;
import io.gossip.spi.Lane;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Bounds the packets that each node sends in each second by the workload, so that a brief storm fails a run. A node may send some packets
 * to each member for membership, some for each recent operation, and those that carry or acknowledge bulk data. It may also
 * retransmit each operation to the members whose paths have recently been faulty.
 */
final class PacketCheck implements Workload {
    private static final int PACKETS_PER_NODE = 200;
    private static final int PACKETS_PER_MEMBER = 50;
    private static final int PACKETS_PER_OPERATION_AND_MEMBER = 4;

    /** An unacknowledged broadcast is sent twelve times in all. */
    private static final int RETRANSMISSIONS = 11;

    /** Less than the shortest fragment, and several times a control message. */
    private static final int BYTES_PER_BULK_PACKET = 500;

    /** Degraded links delay packets for up to 4 s. */
    private static final int RECENT_SECONDS = 5;

    private final SwarmRun run;
    private final Map<NodeId, Traffic> earlier = new HashMap<>();
    private final long[] recentOperations = new long[RECENT_SECONDS];
    /** When each member was last seen to be subject to faults. */
    private final Map<NodeId, Long> faultyMillis = new HashMap<>();

    /** The packets that have reached each paused member. It answers them all when it resumes. */
    private final Map<NodeId, Long> backlogs = new HashMap<>();

    private long countedOperations;
    private long startMillis;
    private int windows;

    PacketCheck(final SwarmRun run) {
        this.run = run;
        this.startMillis = run.cluster().elapsed().toMillis();
        this.countedOperations = run.operations;
        run.members().forEach(node -> earlier.put(node.id(), trafficOf(node)));
    }

    @Override
    public void onStep() {
        final long millis = run.cluster().elapsed().toMillis() - startMillis;
        if (millis < 1_000) {
            return;
        }
        startMillis += millis;
        recentOperations[windows++ % RECENT_SECONDS] = run.operations - countedOperations;
        countedOperations = run.operations;
        final long operations = Arrays.stream(recentOperations).max().orElseThrow();
        final List<VirtualNode> members = run.members();
        members.stream()
                .filter(node -> !run.repaired().contains(node))
                .forEach(node -> faultyMillis.put(node.id(), startMillis));
        final long faultyMembers = members.stream().filter(this::wasFaulty).count();
        for (final VirtualNode node : members) {
            final long faultyPaths = wasFaulty(node) ? members.size() - 1 : faultyMembers;
            final long perSecond = PACKETS_PER_NODE
                    + members.size() * (PACKETS_PER_MEMBER + PACKETS_PER_OPERATION_AND_MEMBER * operations)
                    + faultyPaths * RETRANSMISSIONS * operations;
            final Traffic now = trafficOf(node);
            final Traffic before = earlier.getOrDefault(node.id(), Traffic.NONE);
            earlier.put(node.id(), now);
            final long packets = now.packetsSent() - before.packetsSent();
            final long bytes =
                    Math.max(now.bytesSent() - before.bytesSent(), now.bytesReceived() - before.bytesReceived());
            // No steps are taken during an idle period, which therefore counts as one long window.
            final long limit =
                    perSecond * millis / 1_000 + bytes / BYTES_PER_BULK_PACKET + backlogs.getOrDefault(node.id(), 0L);
            if (node.isPaused()) {
                backlogs.merge(node.id(), now.packetsReceived() - before.packetsReceived(), Long::sum);
            } else {
                backlogs.remove(node.id());
            }
            if (packets > limit) {
                run.fail(node.id() + " has sent " + packets + " packets in " + millis + " ms, limit=" + limit
                        + " operations=" + operations + " faultyPaths=" + faultyPaths);
            }
        }
    }

    private boolean wasFaulty(final VirtualNode node) {
        final Long lastMillis = faultyMillis.get(node.id());
        return lastMillis != null && startMillis - lastMillis <= RECENT_SECONDS * 1_000L;
    }

    private static Traffic trafficOf(final VirtualNode node) {
        return node.traffic(Lane.BEST_EFFORT).plus(node.traffic(Lane.RELIABLE));
    }
}

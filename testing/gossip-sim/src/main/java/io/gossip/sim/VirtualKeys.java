package io.gossip.sim;

import io.gossip.NodeConfig;
import io.gossip.NodeId;
import io.gossip.core.node.NodeMemory;
import io.gossip.core.seal.KeyList;
import io.gossip.core.seal.KeyRing;
import io.gossip.core.seal.KeySet;
import io.gossip.core.seal.SealSettings;
import io.gossip.core.seal.SealedTransport;
import io.gossip.core.seal.StrangeKeys;
import io.gossip.sim.network.VirtualTransport;
import io.gossip.sim.time.SeededRandom;
import io.gossip.sim.time.VirtualClock;
import java.time.Duration;
import java.util.List;

/** Simulates the key file of a virtual node, which survives restarts. */
final class VirtualKeys {
    private static final long GRACE_NS = Duration.ofMinutes(10).toNanos();

    private final VirtualCluster cluster;
    private final NodeId id;
    private KeySet listed;
    /** A change that the running node has not yet polled, or null. */
    private KeySet next;

    VirtualKeys(final VirtualCluster cluster, final NodeId id, final List<String> lines) {
        this.cluster = cluster;
        this.id = id;
        replace(lines);
    }

    void replace(final List<String> lines) {
        listed = KeySet.of(KeyList.parse(String.join("\n", lines)), cluster::cipher);
        next = listed;
    }

    SealedTransport seal(
            final VirtualTransport transport,
            final NodeConfig config,
            final NodeMemory memory,
            final VirtualClock clock,
            final int life) {
        final SeededRandom entropy = cluster.streams().stream("seal/" + id + "/" + life);
        return new SealedTransport(
                transport,
                new KeyRing(listed, nowNs -> takeNext(), GRACE_NS),
                SealSettings.of(config),
                clock::monotonicNs,
                entropy::nextLong,
                memory.counters(),
                new StrangeKeys(memory.openFindings()));
    }

    private KeySet takeNext() {
        final KeySet taken = next;
        next = null;
        return taken;
    }
}

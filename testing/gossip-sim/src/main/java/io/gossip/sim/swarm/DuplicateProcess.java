package io.gossip.sim.swarm;

import io.gossip.NodeAddress;
import io.gossip.core.node.GossipNode;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.ProcessRunner;
import io.gossip.sim.network.VirtualProcess;
import io.gossip.sim.network.VirtualTransport;
import io.gossip.sim.time.SeededRandom;
import io.gossip.sim.time.VirtualClock;
import java.util.List;

/** A second process with the id of a member, as after a deployment mistake. It writes nothing. */
record DuplicateProcess(GossipNode node) implements VirtualProcess {
    static ProcessRunner start(final SwarmRun run, final VirtualNode original, final NodeAddress address) {
        final VirtualCluster cluster = run.cluster();
        final VirtualTransport transport = cluster.network().open(address);
        final VirtualClock clock = new VirtualClock(cluster.network().time(), 0);
        final GossipNode node = GossipNode.create(
                original.node().config(), clock.time(), transport, new SeededRandom(clock.time()), clock, event -> {});
        final ProcessRunner runner = new ProcessRunner(cluster.network(), transport, clock, new DuplicateProcess(node));
        run.deployment.declare(cluster, node);
        node.start(clock.monotonicNs(), List.of(cluster.node("n0").address()));
        runner.runNow();
        return runner;
    }

    @Override
    public int doWork(final long nowNs) {
        return node.doWork(nowNs);
    }

    @Override
    public long nextDeadlineNs() {
        return node.nextDeadlineNs();
    }
}

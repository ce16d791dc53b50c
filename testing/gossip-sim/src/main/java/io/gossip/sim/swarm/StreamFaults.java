package io.gossip.sim.swarm;

import io.gossip.sim.VirtualNode;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** Makes the reliable lane behave like TCP for a third of the seeds. In half of those, connections also die silently during the faults. */
final class StreamFaults implements Workload {
    /** The documented time in which a node replaces a connection that is dead. It begins with the connection's next use. */
    private static final Duration RECOVERY_TIME = Duration.ofSeconds(15);

    private static final int STEPS_PER_FAULT = 300;

    private final SwarmRun run;
    private final RandomGenerator random;
    private final boolean forgetsConnections;

    StreamFaults(final SwarmRun run) {
        this.run = run;
        this.random = run.random("streams");
        final boolean isTcpModelled = random.nextInt(3) == 0;
        this.forgetsConnections = isTcpModelled && random.nextBoolean();
        if (isTcpModelled) {
            run.note("streams behave like TCP");
            run.cluster().network().modelTcp();
        }
    }

    @Override
    public void onStep() {
        if (forgetsConnections && run.areFaultsAllowed() && random.nextInt(STEPS_PER_FAULT) == 0) {
            final VirtualNode node = Draw.oneOf(random, run.members());
            run.note("a firewall forgets the connections of " + node.id());
            run.cluster().network().forgetConnections(node.address());
            run.streamRecoveryTime = RECOVERY_TIME;
        }
    }
}

package io.gossip.sim.swarm;

import java.util.random.RandomGenerator;

/** Makes allocations of direct memory for packets fail at random, in all phases and for half of the seeds. */
final class MemoryFaults implements Workload {
    MemoryFaults(final SwarmRun run) {
        final RandomGenerator random = run.random("memory");
        if (random.nextBoolean()) {
            run.note("direct memory is short");
            run.cluster().failDirectMemory(() -> random.nextInt(3) == 0);
        }
    }
}

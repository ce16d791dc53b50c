package io.gossip.sim.experiment;

import io.gossip.spi.Arguments;
import java.time.Duration;
import java.util.List;

/**
 * What was sent while a scenario went on, on both lanes, and until all nodes agreed again.
 *
 * @param packets in all
 * @param bytes their payload
 * @param bytesByNode of each node, in the order of the nodes
 * @param step how long each element of the next component stands for
 * @param bytesOverTime sent by all nodes, step by step
 */
public record Outgoings(long packets, long bytes, List<Long> bytesByNode, Duration step, List<Long> bytesOverTime) {
    /** Copies the lists. */
    public Outgoings {
        bytesByNode = Arguments.copyOf(bytesByNode, "bytesByNode");
        bytesOverTime = Arguments.copyOf(bytesOverTime, "bytesOverTime");
    }

    /** {@return how long it was, whole steps} */
    public Duration span() {
        return step.multipliedBy(bytesOverTime.size());
    }
}

package io.gossip.sim.swarm;

import io.gossip.core.callback.ListenerScheduler;
import io.gossip.core.node.NodeMemory;
import io.gossip.sim.VirtualNode;
import java.lang.reflect.Field;
import java.time.Duration;

/** Delays the listeners and handlers of a simulated node, which otherwise take no time. */
public final class Listeners {
    private Listeners() {}

    /** Calls none of the node's listeners and handlers for a time, as if their thread were blocked. */
    public static void block(final VirtualNode node, final Duration time) {
        final long endNs = node.nanoTime() + time.toNanos();
        of(node).runApplicationOn(task -> node.runAfter(Duration.ofNanos(Math.max(0, endNs - node.nanoTime())), task));
    }

    static ListenerScheduler of(final VirtualNode node) {
        try {
            final Field memory = VirtualNode.class.getDeclaredField("memory");
            memory.setAccessible(true);
            return ((NodeMemory) memory.get(node)).listeners();
        } catch (final ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }
}

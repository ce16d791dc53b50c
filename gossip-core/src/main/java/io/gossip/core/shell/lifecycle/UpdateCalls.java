package io.gossip.core.shell.lifecycle;

import io.gossip.GossipException;
import io.gossip.GossipTimeoutException;
import io.gossip.LifecycleException;
import io.gossip.NodeId;
import io.gossip.NodeInfo;
import io.gossip.core.node.NodeMemory;
import io.gossip.core.node.Updates;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * Brings records to whoever may merge: the protocol thread while a run is going on, else the calling one, which keeps a run
 * from beginning meanwhile. Any thread.
 */
public final class UpdateCalls {
    private final NodeMemory memory;
    private final Lifecycle lifecycle;
    private final long longestNs;

    /** @param longestNs longest wait for the protocol thread */
    public UpdateCalls(final NodeMemory memory, final Lifecycle lifecycle, final long longestNs) {
        this.memory = memory;
        this.lifecycle = lifecycle;
        this.longestNs = longestNs;
    }

    /**
     * @param records what the application brings
     * @throws LifecycleException on the protocol thread, and while a run begins or ends
     * @throws GossipTimeoutException when the protocol thread is held up; they may be merged later
     * @throws GossipException when the thread is interrupted, which does not wait; likewise
     */
    public void update(final Map<NodeId, NodeInfo> records) {
        final Updates.Batch batch = memory.updates().check(records);
        final Run run = lifecycle.runningOrNull();
        if (run == null) {
            final Set<NodeId> changed = new TreeSet<>();
            try {
                lifecycle.whileNothingRuns(() -> {
                    memory.updates().apply(batch, changed);
                    return changed;
                });
            } finally {
                memory.updates().tell(changed);
            }
            return;
        }
        run.driver().checkMayWait();
        // Listeners are told by the cycle that it is a part of.
        final CompletableFuture<Boolean> merged = run.ask((node, nowNs) -> {
            memory.updates().apply(batch);
            return true;
        });
        run.answerOf(merged, longestNs, "nodeId=" + memory.store().nodeId());
    }
}

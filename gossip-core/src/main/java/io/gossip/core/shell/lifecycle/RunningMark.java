package io.gossip.core.shell.lifecycle;

import io.gossip.NodeConfig;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Detects two running nodes with the same id in one JVM, as after a redeployment without {@code close()}. The mark is a system
 * property, which is visible across class loaders and retains none of them. Thread-safe.
 */
final class RunningMark {
    private final String property;
    private final AtomicBoolean isOurs = new AtomicBoolean();

    RunningMark(final NodeConfig node) {
        this.property = "io.gossip.running." + node.clusterId() + '.' + node.nodeId();
    }

    /** Sets the mark. Logs a warning and returns false if it was already set. */
    boolean trySet() {
        final boolean isFirst = System.setProperty(property, "true") == null;
        isOurs.set(isFirst);
        if (!isFirst) {
            System.getLogger("io.gossip")
                    .log(
                            Level.WARNING,
                            "another node of this id runs in this process: an earlier deployment has not called"
                                    + " close(), property="
                                    + property);
        }
        return isFirst;
    }

    /** Removes the mark, unless another node set it. */
    void clear() {
        if (isOurs.getAndSet(false)) {
            System.clearProperty(property);
        }
    }
}

package io.gossip.core.shell.lifecycle;

import io.gossip.NodeConfig;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Marks in this process that a node runs. An application that is deployed anew without having closed its node finds the mark of that, though its
 * classes are others now: a system property, which keeps none of them. Any thread.
 */
final class RunningMark {
    private final String property;
    private final AtomicBoolean isOurs = new AtomicBoolean();

    RunningMark(final NodeConfig node) {
        this.property = "io.gossip.running." + node.clusterId() + '.' + node.nodeId();
    }

    /** @return false when there is such a mark already, which the log says then */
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

    /** Leaves the mark of another node. */
    void clear() {
        if (isOurs.getAndSet(false)) {
            System.clearProperty(property);
        }
    }
}

package io.gossip.core.monitoring.log;

import io.gossip.NodeAddress;
import io.gossip.NodeHealth;
import io.gossip.NodeId;
import io.gossip.QuorumStatus;
import io.gossip.core.finding.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The node that the log is about, as it is when a line is written. Any thread, without waiting. */
public interface LogContext {
    /** @return who */
    NodeId id();

    /** @return where others reach it */
    NodeAddress address();

    /** @return how its quorum stands; may throw what a quorum provider throws */
    QuorumStatus quorum();

    /** @return how it does */
    NodeHealth health();

    /** @return what is wrong */
    List<Finding> findings();

    /** Returns the problems that modules and the application report. The same object is returned until they change. */
    List<NodeHealth.Problem> moduleProblems();

    /** Returns whether only a starting module keeps the node from being ready. */
    boolean isWaitingForModule();

    /** @return where another node is or was; empty when that is not held any more */
    Optional<NodeAddress> addressOf(NodeId node);

    /** @return since when nothing was heard of another node; empty when nothing is held of it */
    Optional<Duration> silenceOf(NodeId node);
}

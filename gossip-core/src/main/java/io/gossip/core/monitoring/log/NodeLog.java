package io.gossip.core.monitoring.log;

import io.gossip.GossipEvent;
import io.gossip.GossipEvent.QuorumChanged;
import io.gossip.GossipEvent.SelfStatusChanged;
import io.gossip.GossipEvent.Snapshot;
import io.gossip.NodeStatus;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/**
 * What a node writes to the log, for people who were not there: that it began and ended, who came and went, the quorum, what is wrong.
 * Told of everything in order by one thread, which may be another than the node's, and asked to {@link #logDue} in between.
 */
public final class NodeLog {
    private final LogContext subject;
    private final Logger logger;
    private final EventLogger events;
    private final FindingLogger findings;
    private final ModuleProblemLogger moduleProblems;
    private final ReadinessLogger readiness;
    private boolean isRunning;
    private boolean hasLeft;

    /**
     * @param subject the node
     * @param logger where its lines go
     */
    public NodeLog(final LogContext subject, final Logger logger) {
        this.subject = subject;
        this.logger = logger;
        this.events = new EventLogger(subject, logger);
        this.findings = new FindingLogger(subject, logger);
        this.moduleProblems = new ModuleProblemLogger(subject, logger);
        this.readiness = new ReadinessLogger(subject, logger);
    }

    /** A run has begun. */
    public void onStart() {
        isRunning = true;
        hasLeft = false;
        events.begin();
        write("started");
    }

    /** Others are told another address than before. */
    public void onMoved() {
        write("moved");
    }

    /** It has ended. */
    public void onEnd() {
        if (isRunning) {
            isRunning = false;
            findings.end();
            moduleProblems.end();
            readiness.end();
            write(hasLeft ? "left" : "stopped");
        }
    }

    private void write(final String words) {
        if (logger.isLoggable(Level.INFO)) {
            logger.log(
                    Level.INFO,
                    new LogLine(words)
                            .with("node", subject.id())
                            .with("address", subject.address())
                            .toString());
        }
    }

    /**
     * Something happened.
     *
     * @param nowNs the present, monotonic
     */
    public void onEvent(final GossipEvent event, final long nowNs) {
        if (event instanceof SelfStatusChanged change) {
            hasLeft |= isRunning && change.after() == NodeStatus.DOWN;
        } else if (event instanceof Snapshot) {
            events.begin();
        } else if (!hasLeft) {
            // What is lost by leaving is no loss.
            events.onEvent(event, nowNs);
            if (event instanceof QuorumChanged change && !change.quorum().inQuorum()) {
                readiness.onQuorumLost(nowNs);
            }
        }
    }

    /**
     * Writes what is due: when the findings are others, after events, and at {@link #dueNs}.
     *
     * @param nowNs the present, monotonic
     */
    public void logDue(final long nowNs) {
        if (isWriting()) {
            events.logDue(nowNs);
            findings.logDue(nowNs);
            moduleProblems.logDue(nowNs);
            readiness.logDue(nowNs);
        }
    }

    /** Not while nobody reads even errors. */
    private boolean isWriting() {
        return isRunning && !hasLeft && logger.isLoggable(Level.ERROR);
    }

    /** @return when {@link #logDue} is due; {@link Long#MAX_VALUE} when nothing is */
    public long dueNs() {
        return isWriting()
                ? Math.min(
                        Math.min(events.dueNs(), moduleProblems.dueNs()), Math.min(findings.dueNs(), readiness.dueNs()))
                : Long.MAX_VALUE;
    }
}

package io.gossip.core.monitoring.log;

import io.gossip.NodeHealth;
import io.gossip.core.finding.FindingCode;
import io.gossip.core.monitoring.health.HealthEvaluator;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;

/** Logs why a node is not ready: every ten seconds in the first minute, and then once a minute. Not thread-safe. */
final class ReadinessLogger {
    /** Delay of the first warning. A starting node usually joins within this time. */
    static final long START_NS = TimeUnit.SECONDS.toNanos(3);

    private static final long SHORT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long LONG_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long NEVER = Long.MAX_VALUE;

    private final LogContext context;
    private final Logger logger;
    private long sinceNs;
    private long dueNs = NEVER;

    ReadinessLogger(final LogContext context, final Logger logger) {
        this.context = context;
        this.logger = logger;
    }

    /** Returns the health summary without its "Not ready" prefix. */
    static String sentence(final NodeHealth health) {
        final String summary = health.summary();
        return summary.startsWith(HealthEvaluator.NOT_READY)
                ? summary.substring(HealthEvaluator.NOT_READY.length())
                : summary;
    }

    /** Postpones the first warning, because the loss of the quorum has its own line. */
    void onQuorumLost(final long nowNs) {
        if (dueNs == NEVER) {
            sinceNs = nowNs;
            dueNs = nowNs + SHORT_INTERVAL_NS;
        }
    }

    /** Cancels the warnings when the node stops. */
    void end() {
        dueNs = NEVER;
    }

    void logDue(final long nowNs) {
        final NodeHealth health = context.health();
        if (health.ready()) {
            dueNs = NEVER;
        } else if (dueNs == NEVER) {
            sinceNs = nowNs;
            dueNs = nowNs + START_NS;
        } else if (nowNs >= dueNs && nowNs - sinceNs < SHORT_INTERVAL_NS && context.isWaitingForModule()) {
            // A voter needs a few seconds at every start, which is no reason for a warning.
            dueNs = sinceNs + SHORT_INTERVAL_NS;
        } else if (nowNs >= dueNs) {
            dueNs = nowNs + pauseNs(health, nowNs);
            if (logger.isLoggable(Level.WARNING)) {
                logger.log(Level.WARNING, line(health).toString());
            }
        }
    }

    /** Returns the time until the next warning. A standby in an inactive failure domain warns only once an hour. */
    private long pauseNs(final NodeHealth health, final long nowNs) {
        final boolean isStandby = health.problems().stream()
                .anyMatch(problem -> problem.code().equals(FindingCode.DOMAIN_INACTIVE.text()));
        return isStandby
                ? TimeUnit.HOURS.toNanos(1)
                : nowNs - sinceNs < LONG_INTERVAL_NS ? SHORT_INTERVAL_NS : LONG_INTERVAL_NS;
    }

    private LogLine line(final NodeHealth health) {
        final LogLine line = new LogLine("not ready");
        try {
            line.withQuorum(context.quorum());
        } catch (final RuntimeException e) {
            line.with("node", context.id());
        }
        return line.because(sentence(health));
    }

    /** Returns when {@link #logDue} should next be called. */
    long dueNs() {
        return dueNs;
    }
}

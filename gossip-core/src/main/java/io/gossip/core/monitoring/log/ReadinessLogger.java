package io.gossip.core.monitoring.log;

import io.gossip.NodeHealth;
import io.gossip.core.finding.FindingCode;
import io.gossip.core.monitoring.health.HealthEvaluator;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;

/** Says for as long as a node is not ready that it is not, and why: often at first, then once a minute. One thread. */
final class ReadinessLogger {
    /** A node that starts finds the others in less, as a rule. */
    static final long START_NS = TimeUnit.SECONDS.toNanos(3);

    private static final long OFTEN_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long SELDOM_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long NEVER = Long.MAX_VALUE;

    private final LogContext subject;
    private final Logger logger;
    private long sinceNs;
    private long dueNs = NEVER;

    ReadinessLogger(final LogContext subject, final Logger logger) {
        this.subject = subject;
        this.logger = logger;
    }

    /** @return why a node is not ready, and what to do */
    static String sentence(final NodeHealth health) {
        final String summary = health.summary();
        return summary.startsWith(HealthEvaluator.NOT_READY)
                ? summary.substring(HealthEvaluator.NOT_READY.length())
                : summary;
    }

    /** The quorum was lost, and there is a line about that. */
    void onQuorumLost(final long nowNs) {
        if (dueNs == NEVER) {
            sinceNs = nowNs;
            dueNs = nowNs + OFTEN_NS;
        }
    }

    /** Nobody expects it to be ready. */
    void end() {
        dueNs = NEVER;
    }

    void logDue(final long nowNs) {
        final NodeHealth health = subject.health();
        if (health.ready()) {
            dueNs = NEVER;
        } else if (dueNs == NEVER) {
            sinceNs = nowNs;
            dueNs = nowNs + START_NS;
        } else if (nowNs >= dueNs && nowNs - sinceNs < OFTEN_NS && subject.isWaitingForModule()) {
            // A voter needs a few seconds at every start, which is no reason for a warning.
            dueNs = sinceNs + OFTEN_NS;
        } else if (nowNs >= dueNs) {
            dueNs = nowNs + pauseNs(health, nowNs);
            if (logger.isLoggable(Level.WARNING)) {
                logger.log(Level.WARNING, line(health).toString());
            }
        }
    }

    /** One that waits for its failure domain does as it is told. */
    private long pauseNs(final NodeHealth health, final long nowNs) {
        final boolean isStandby = health.problems().stream()
                .anyMatch(problem -> problem.code().equals(FindingCode.DOMAIN_INACTIVE.text()));
        return isStandby ? TimeUnit.HOURS.toNanos(1) : nowNs - sinceNs < SELDOM_NS ? OFTEN_NS : SELDOM_NS;
    }

    private LogLine line(final NodeHealth health) {
        final LogLine line = new LogLine("not ready");
        try {
            line.withQuorum(subject.quorum());
        } catch (final RuntimeException e) {
            line.with("node", subject.id());
        }
        return line.because(sentence(health));
    }

    /** @return when {@link #logDue} is due */
    long dueNs() {
        return dueNs;
    }
}

package io.gossip.core.monitoring.log;

import io.gossip.core.finding.Finding;
import io.gossip.core.finding.FindingCode;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Logs a finding when it appears, periodically while it is active, and when it ends. Unknown peers can make findings come and go, so
 * the lines per code and minute are limited, and ended findings are remembered for at most a minute. Not thread-safe.
 */
final class FindingLogger {
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);
    /** Maximum number of findings logged per code and minute. */
    private static final int MAX_PER_CODE = 8;
    /** Codes that may be intentional or harmless, and are repeated only once an hour. */
    private static final Set<FindingCode> HOURLY = Set.of(
            FindingCode.BOUND_TO_LOOPBACK,
            FindingCode.DATAGRAMS_LOST,
            FindingCode.STREAMS_LOST,
            FindingCode.LONG_PACKETS_LOST,
            FindingCode.HIDDEN,
            FindingCode.DECLARATION_IGNORED,
            FindingCode.SOLE_MEMBER,
            FindingCode.DECLARED_DOWN,
            FindingCode.DEFAULT_CLUSTER);
    /** Codes that concern this node. Their subject, if any, is an address. */
    private static final Set<FindingCode> OF_SELF = Set.of(
            FindingCode.ID_IN_USE, FindingCode.NOT_REACHED, FindingCode.BOUND_TO_LOOPBACK, FindingCode.DEFAULT_CLUSTER);
    /** Codes whose subject is an address rather than a node id. */
    private static final Set<FindingCode> OF_ADDRESS = Set.of(
            FindingCode.SEEDS_NOT_FOUND,
            FindingCode.OTHER_CLUSTER,
            FindingCode.OTHER_VERSION,
            FindingCode.CLUSTER_FULL,
            FindingCode.NOBODY_ANSWERS,
            FindingCode.OTHER_KEY,
            FindingCode.OTHER_NETWORK);

    private final LogContext context;
    private final Logger logger;
    private final Map<Key, Logged> logged = new HashMap<>();

    /** Identifies a finding independently of its current text. */
    private record Key(FindingCode code, String subject) {
        /** Ignores the subject if it can change while the problem stays the same. */
        static Key of(final Finding finding) {
            final boolean ignoresSubject = finding.isCollective() || OF_SELF.contains(finding.code());
            return new Key(finding.code(), ignoresSubject ? "" : finding.subject());
        }
    }

    private static final class Logged {
        private long atNs;
        private boolean isOpen;
    }

    FindingLogger(final LogContext context, final Logger logger) {
        this.context = context;
        this.logger = logger;
    }

    /** Clears the state when the node stops, without logging the findings as resolved. */
    void end() {
        logged.clear();
    }

    void logDue(final long nowNs) {
        final List<Finding> findings = context.findings();
        final Set<Key> open = new HashSet<>();
        for (final Finding finding : findings) {
            final Key key = Key.of(finding);
            open.add(key);
            final Logged last = logged.get(key);
            if (last == null && isFull(finding.code(), nowNs)) {
                continue;
            }
            if (last == null || nowNs >= dueNs(key, last)) {
                final Logged now = logged.computeIfAbsent(key, same -> new Logged());
                now.atNs = nowNs;
                now.isOpen = true;
                write(finding);
            }
        }
        endOthers(open, nowNs);
    }

    private boolean isFull(final FindingCode code, final long nowNs) {
        return logged.entrySet().stream()
                        .filter(entry -> entry.getKey().code() == code && nowNs - entry.getValue().atNs < MINUTE_NS)
                        .count()
                >= MAX_PER_CODE;
    }

    /** Returns when the finding may be logged again. One that ends and reappears is logged at most once a minute. */
    private static long dueNs(final Key key, final Logged last) {
        return last.atNs + (last.isOpen && HOURLY.contains(key.code()) ? HOUR_NS : MINUTE_NS);
    }

    private void endOthers(final Collection<Key> open, final long nowNs) {
        for (final Iterator<Map.Entry<Key, Logged>> all = logged.entrySet().iterator(); all.hasNext(); ) {
            final Map.Entry<Key, Logged> entry = all.next();
            final Logged last = entry.getValue();
            if (open.contains(entry.getKey())) {
                continue;
            }
            if (last.isOpen) {
                last.isOpen = false;
                write(entry.getKey());
            } else if (nowNs - last.atNs >= MINUTE_NS) {
                all.remove();
            }
        }
    }

    private void write(final Finding finding) {
        final Level level = finding.code() == FindingCode.ID_IN_USE ? Level.ERROR : Level.WARNING;
        if (logger.isLoggable(level)) {
            logger.log(
                    level,
                    about(new LogLine(keyword(finding.code())), finding.code(), finding.subject())
                            .because(finding.fact() + "; " + finding.remedy())
                            .toString());
        }
    }

    private void write(final Key over) {
        if (logger.isLoggable(Level.INFO)) {
            final LogLine line = new LogLine("over").with("problem", over.code().text());
            logger.log(
                    Level.INFO,
                    (over.subject().isEmpty() ? line : about(line, over.code(), over.subject())).toString());
        }
    }

    private LogLine about(final LogLine line, final FindingCode code, final String subject) {
        final boolean isOfSelf = OF_SELF.contains(code);
        if (isOfSelf || subject.isEmpty()) {
            line.with("node", context.id());
        }
        return subject.isEmpty()
                ? line
                : line.with(isOfSelf || OF_ADDRESS.contains(code) ? "address" : "node", subject);
    }

    /** Returns the keyword that starts the code's lines, which is stable across releases. */
    private static String keyword(final FindingCode code) {
        return code == FindingCode.NOT_REACHED || code == FindingCode.MEMBER_NOT_REACHED
                ? "cannot be reached"
                : code.text().replace('-', ' ');
    }

    /** Returns when {@link #logDue} should next be called if the findings do not change. */
    long dueNs() {
        long earliestNs = Long.MAX_VALUE;
        for (final Map.Entry<Key, Logged> entry : logged.entrySet()) {
            earliestNs = Math.min(earliestNs, dueNs(entry.getKey(), entry.getValue()));
        }
        return earliestNs;
    }
}

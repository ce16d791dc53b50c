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
 * Says what is wrong when it is found, again for as long as it stands, and when it is over. One thread. Findings are bounded, but
 * strangers can make some come and go: of those that are over no more is kept than of a minute, and of a kind no more is written in
 * a minute than can stand at once.
 */
final class FindingLogger {
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);
    /** Lines of a kind in a minute. */
    private static final int MAX_PER_CODE = 8;
    /** Facts that change nothing for this node and may be as they are meant: whoever has read them once knows. */
    private static final Set<FindingCode> SELDOM = Set.of(
            FindingCode.BOUND_TO_LOOPBACK,
            FindingCode.DATAGRAMS_LOST,
            FindingCode.STREAMS_LOST,
            FindingCode.LONG_PACKETS_LOST,
            FindingCode.HIDDEN,
            FindingCode.DEFAULT_CLUSTER);
    /** What is about this node, and perhaps the address of another. */
    private static final Set<FindingCode> OF_SELF = Set.of(
            FindingCode.ID_IN_USE, FindingCode.NOT_REACHED, FindingCode.BOUND_TO_LOOPBACK, FindingCode.DEFAULT_CLUSTER);
    /** What is about an address and not a node. */
    private static final Set<FindingCode> OF_ADDRESS = Set.of(
            FindingCode.SEEDS_NOT_FOUND,
            FindingCode.OTHER_CLUSTER,
            FindingCode.OTHER_VERSION,
            FindingCode.CLUSTER_FULL,
            FindingCode.NOBODY_ANSWERS,
            FindingCode.OTHER_KEY,
            FindingCode.OTHER_NETWORK);

    private final LogContext subject;
    private final Logger logger;
    private final Map<Key, Told> told = new HashMap<>();

    /** What one finding is, however its fact reads now. */
    private record Key(FindingCode code, String subject) {
        /** Some are about several nodes at once, who come and go; and what is wrong with this node is so whoever says it. */
        static Key of(final Finding finding) {
            final boolean isOne = finding.isCollective() || OF_SELF.contains(finding.code());
            return new Key(finding.code(), isOne ? "" : finding.subject());
        }
    }

    private static final class Told {
        private long atNs;
        private boolean isOpen;
    }

    FindingLogger(final LogContext subject, final Logger logger) {
        this.subject = subject;
        this.logger = logger;
    }

    /** The node has stopped: nothing is wrong any more, and nothing has become better. */
    void end() {
        told.clear();
    }

    void logDue(final long nowNs) {
        final List<Finding> findings = subject.findings();
        final Set<Key> open = new HashSet<>();
        for (final Finding finding : findings) {
            final Key key = Key.of(finding);
            open.add(key);
            final Told last = told.get(key);
            if (last == null && isFull(finding.code(), nowNs)) {
                continue;
            }
            if (last == null || nowNs >= dueNs(key, last)) {
                final Told now = told.computeIfAbsent(key, same -> new Told());
                now.atNs = nowNs;
                now.isOpen = true;
                write(finding);
            }
        }
        endOthers(open, nowNs);
    }

    private boolean isFull(final FindingCode code, final long nowNs) {
        return told.entrySet().stream()
                        .filter(entry -> entry.getKey().code() == code && nowNs - entry.getValue().atNs < MINUTE_NS)
                        .count()
                >= MAX_PER_CODE;
    }

    /** One that comes and goes has a line a minute, and another when it is over. */
    private static long dueNs(final Key key, final Told last) {
        return last.atNs + (last.isOpen && SELDOM.contains(key.code()) ? HOUR_NS : MINUTE_NS);
    }

    private void endOthers(final Collection<Key> open, final long nowNs) {
        for (final Iterator<Map.Entry<Key, Told>> all = told.entrySet().iterator(); all.hasNext(); ) {
            final Map.Entry<Key, Told> entry = all.next();
            final Told last = entry.getValue();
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
                    about(new LogLine(words(finding.code())), finding.code(), finding.subject())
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

    private LogLine about(final LogLine line, final FindingCode code, final String whom) {
        final boolean isOfSelf = OF_SELF.contains(code);
        if (isOfSelf || whom.isEmpty()) {
            line.with("node", subject.id());
        }
        return whom.isEmpty() ? line : line.with(isOfSelf || OF_ADDRESS.contains(code) ? "address" : "node", whom);
    }

    /** @return the first words of its lines, for ever */
    private static String words(final FindingCode code) {
        return code == FindingCode.NOT_REACHED || code == FindingCode.MEMBER_NOT_REACHED
                ? "cannot be reached"
                : code.text().replace('-', ' ');
    }

    /** @return when {@link #logDue} is due, besides whenever the findings are others */
    long dueNs() {
        long earliestNs = Long.MAX_VALUE;
        for (final Map.Entry<Key, Told> entry : told.entrySet()) {
            earliestNs = Math.min(earliestNs, dueNs(entry.getKey(), entry.getValue()));
        }
        return earliestNs;
    }
}

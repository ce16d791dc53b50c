package io.gossip.core.monitoring.log;

import io.gossip.NodeHealth.Problem;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Logs the problems that modules and the application report: one warning per code when it appears, one every minute while it lasts, and one line
 * when it is over. Not thread-safe.
 */
final class ModuleProblemLogger {
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);
    /** Bounds lines and memory if an application invents a new code for each report. */
    private static final int MAX_CODES = 256;

    private final LogContext context;
    private final Logger logger;
    private final Map<String, Logged> logged = new LinkedHashMap<>();

    private record Logged(long atNs, boolean isOpen) {}

    ModuleProblemLogger(final LogContext context, final Logger logger) {
        this.context = context;
        this.logger = logger;
    }

    /** Forgets what was logged, because the node has stopped. */
    void end() {
        logged.clear();
    }

    /** Writes the lines that are due. */
    void logDue(final long nowNs) {
        final Map<String, List<Problem>> byCode = new LinkedHashMap<>();
        for (final Problem problem : context.moduleProblems()) {
            byCode.computeIfAbsent(problem.code(), any -> new ArrayList<>()).add(problem);
        }
        for (final Map.Entry<String, Logged> entry : logged.entrySet()) {
            if (entry.getValue().isOpen && !byCode.containsKey(entry.getKey())) {
                entry.setValue(new Logged(entry.getValue().atNs, false));
                write(Level.INFO, new LogLine("over").with("problem", entry.getKey()));
            }
        }
        for (final String code : List.copyOf(logged.keySet())) {
            if (nowNs - logged.get(code).atNs >= MINUTE_NS) {
                logged.remove(code);
            }
        }
        for (final List<Problem> problems : byCode.values()) {
            final Problem first = problems.get(0);
            if (logged.size() < MAX_CODES && logged.putIfAbsent(first.code(), new Logged(nowNs, true)) == null) {
                write(
                        Level.WARNING,
                        new LogLine(first.code().replace('-', ' '))
                                .with("node", context.id())
                                .withCount("count", problems.size() == 1 ? 0 : problems.size())
                                .because(first.fact() + "; " + first.remedy() + '.'));
            }
        }
    }

    private void write(final Level level, final LogLine line) {
        if (logger.isLoggable(level)) {
            logger.log(level, line.toString());
        }
    }

    /** Returns when {@link #logDue} is due even if the problems do not change, or {@link Long#MAX_VALUE} for never. */
    long dueNs() {
        long dueNs = Long.MAX_VALUE;
        for (final Logged line : logged.values()) {
            dueNs = Math.min(dueNs, line.atNs + MINUTE_NS);
        }
        return dueNs;
    }
}

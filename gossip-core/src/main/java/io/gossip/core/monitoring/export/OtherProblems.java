package io.gossip.core.monitoring.export;

import io.gossip.NodeHealth;
import io.gossip.core.finding.FindingCode;
import io.gossip.spi.ModuleReporter;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds a series to the metric of problems for each code that a module, a transport or the application has reported. */
final class OtherProblems {
    static final String NAME = "gossip.problem";
    static final String DESCRIPTION = "1 while health() reports the problem with this code";
    static final String TAG = "code";

    /** Applications choose their codes, so their number and length need a bound. The codes beyond it share one series. */
    private static final int MAX_CODES = 64;

    private static final int MAX_CODE_LENGTH = 64;
    private static final String OVERFLOW = "other";
    private static final Set<String> FIXED =
            Stream.of(FindingCode.values()).map(FindingCode::text).collect(Collectors.toUnmodifiableSet());

    private OtherProblems() {}

    /** Returns the series of the current problems. The codes of the previous sample keep their series, with the value 0. */
    static ModuleReporter.Gauge gauge(final NodeHealth health, final Set<String> previousCodes) {
        final Map<String, Double> series = new TreeMap<>();
        previousCodes.forEach(code -> series.put(code, 0.0));
        for (final NodeHealth.Problem problem : health.problems()) {
            final String code = problem.code();
            if (!FIXED.contains(code)) {
                final boolean fits =
                        series.containsKey(code) || (series.size() < MAX_CODES && code.length() <= MAX_CODE_LENGTH);
                series.put(fits ? code : OVERFLOW, 1.0);
            }
        }
        return new ModuleReporter.Gauge(NAME, "", DESCRIPTION, TAG, series);
    }
}

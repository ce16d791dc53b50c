package io.gossip.bench.sustained;

import java.util.List;
import java.util.Locale;
import org.HdrHistogram.Histogram;

/** The pooled outcome of all rounds of one store at one rate. */
final class Totals {
    static final List<String> HEADINGS = List.of(
            "Delivered per second and node",
            "Staleness, median in ms",
            "99th percentile",
            "CPU in % of a core",
            "Bytes per write",
            "Allocated bytes per write",
            "JIT in % of the time");

    private final Histogram staleness = new Histogram(3);
    private long elapsedNs;
    private long written;
    private long delivered;
    private long cpuNs;
    private long compilationMs;
    private long allocatedBytes;
    private long bytes;

    /** Adds a round. The bytes are 0 if they could not be counted. */
    void add(final LoadGenerator.Result result, final long bytesSent) {
        result.stalenessNs().forEach(staleness::recordValue);
        elapsedNs += result.elapsedNs();
        written += result.written();
        delivered += result.delivered();
        cpuNs += result.cpuNs();
        compilationMs += result.compilationMs();
        allocatedBytes += result.allocatedBytes();
        bytes += bytesSent;
    }

    double stalenessMs(final int percentile) {
        return staleness.getValueAtPercentile(percentile) / 1e6;
    }

    /** Returns a cell for each of the {@link #HEADINGS}. */
    List<String> cells(final int nodes) {
        return List.of(
                whole(delivered * 1e9 / elapsedNs / nodes),
                stalenessCell(50),
                stalenessCell(99),
                whole(100.0 * cpuNs / elapsedNs),
                bytes == 0 || written == 0 ? "not counted" : whole((double) bytes / written),
                written == 0 ? "not counted" : String.format(Locale.ROOT, "%,.1f", (double) allocatedBytes / written),
                whole(100e6 * compilationMs / elapsedNs));
    }

    private String stalenessCell(final int percentile) {
        final double millis = stalenessMs(percentile);
        final double timeoutMs = Schedule.TIMEOUT_NS / 1e6;
        return millis >= timeoutMs
                ? "over " + whole(timeoutMs)
                : String.format(Locale.ROOT, millis < 1 ? "%.2f" : "%.1f", millis);
    }

    static String whole(final double value) {
        return String.format(Locale.ROOT, "%,.0f", value);
    }
}

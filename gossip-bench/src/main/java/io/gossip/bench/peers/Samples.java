package io.gossip.bench.peers;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;

/**
 * The values of one metric for one library.
 *
 * @param values at least one, in ascending order; an operation that timed out is infinite
 */
record Samples(List<Double> values) {
    Samples {
        values = values.stream().sorted().toList();
    }

    /** Formats a percentile by the nearest-rank method, with three significant digits. */
    String percentile(final int percent) {
        final double value = values.get((values.size() * percent + 99) / 100 - 1);
        return Double.isInfinite(value)
                ? "timeout"
                : BigDecimal.valueOf(value).round(new MathContext(3)).toPlainString();
    }

    /** Formats the number of values, and of timeouts if there were any. */
    String count() {
        final long timeouts =
                values.stream().filter(value -> value.isInfinite()).count();
        return values.size() + (timeouts == 0 ? "" : " (" + timeouts + " timed out)");
    }
}

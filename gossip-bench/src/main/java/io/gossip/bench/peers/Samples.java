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

    static Samples of(final double value) {
        return new Samples(List.of(value));
    }

    /** Formats a percentile by the nearest-rank method. A whole number is exact, and any other has three significant digits. */
    String percentile(final int percent) {
        final double value = values.get((values.size() * percent + 99) / 100 - 1);
        if (Double.isInfinite(value)) {
            return "timeout";
        }
        return value == Math.rint(value)
                ? Long.toString((long) value)
                : BigDecimal.valueOf(value).round(new MathContext(3)).toPlainString();
    }

    /** Formats the number of values, and of timeouts if there were any. */
    String count() {
        final long timeouts =
                values.stream().filter(value -> value.isInfinite()).count();
        return values.size() + (timeouts == 0 ? "" : " (" + timeouts + " timed out)");
    }
}

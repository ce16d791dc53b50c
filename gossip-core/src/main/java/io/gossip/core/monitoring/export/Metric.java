package io.gossip.core.monitoring.export;

import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The definition of a metric, whose name is stable across releases. Immutable.
 *
 * @param name a dotted lower-case name, such as {@code gossip.sent}
 * @param kind the metric type
 * @param unit {@code bytes}, {@code seconds}, or empty for a plain number
 * @param description a short help text
 * @param tag the tag that distinguishes the series, or empty if there is only one
 * @param series at least one series, except in the definition of an extension's gauge
 */
public record Metric(String name, Kind kind, String unit, String description, String tag, List<Series> series) {
    /** The metric types. */
    public enum Kind {
        /** A value that can rise and fall. */
        GAUGE,
        /** A value that only rises, from 0 when the node is built. */
        COUNTER,
        /** The cumulative count and total duration of events. */
        TIMER
    }

    /**
     * One time series of a metric.
     *
     * @param tagValue the value of the tag, or empty if the metric has none
     * @param value reads the value in the metric's unit, or {@link Double#NaN} if it is unknown
     * @param times reads the event count of a timer; 1 for other types
     */
    public record Series(String tagValue, ToDoubleFunction<Sample> value, ToDoubleFunction<Sample> times) {
        Series(final String tagValue, final ToDoubleFunction<Sample> value) {
            this(tagValue, value, sample -> 1);
        }
    }

    /** Copies the list. */
    public Metric {
        series = List.copyOf(series);
    }

    /** Returns the Prometheus name, such as {@code gossip_sent_bytes_total}. A timer adds {@code _count} and {@code _sum} to it. */
    public String prometheusName() {
        return name.replace('.', '_') + (unit.isEmpty() ? "" : '_' + unit) + (kind == Kind.COUNTER ? "_total" : "");
    }
}

package io.gossip.core.monitoring.export;

import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Something that is measured of a node, under a name that stays from version to version. Immutable.
 *
 * @param name lower case, with dots, for example {@code gossip.sent}
 * @param kind how it moves
 * @param unit {@code bytes} or {@code seconds}; empty for a plain number
 * @param description what it says, in half a sentence
 * @param tag name of the tag that tells its series apart; empty where there is only one
 * @param series at least one, except in the definition of an extension's gauge
 */
public record Metric(String name, Kind kind, String unit, String description, String tag, List<Series> series) {
    /** How a metric moves. */
    public enum Kind {
        /** Up and down. */
        GAUGE,
        /** Only up, from 0 when the node was made. */
        COUNTER,
        /** How often something happened, and how long it took in all; both only rise. */
        TIMER
    }

    /**
     * One line of a metric.
     *
     * @param tagValue value of the tag; empty where the metric has none
     * @param value in the metric's unit; {@link Double#NaN} while it is not known
     * @param times of a timer how often; 1 otherwise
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

    /**
     * @return its name in Prometheus, for example {@code gossip_sent_bytes_total}; that of a timer has {@code _count} and {@code _sum}
     *     behind it there
     */
    public String prometheusName() {
        return name.replace('.', '_') + (unit.isEmpty() ? "" : '_' + unit) + (kind == Kind.COUNTER ? "_total" : "");
    }
}

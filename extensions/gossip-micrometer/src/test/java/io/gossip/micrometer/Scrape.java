package io.gossip.micrometer;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * What Prometheus is told: values by series.
 *
 * @param values by name and labels, {@code name{label="value"}} with the labels sorted
 */
record Scrape(Map<String, Double> values) {
    private static final Pattern LINE = Pattern.compile("^([^#{ ]+(?:\\{[^}]*})?) (\\S+)$", Pattern.MULTILINE);

    static Scrape of(final PrometheusMeterRegistry registry) {
        final Map<String, Double> values = new TreeMap<>();
        LINE.matcher(registry.scrape())
                .results()
                .forEach(line -> values.put(line.group(1), Double.parseDouble(line.group(2))));
        return new Scrape(values);
    }

    double value(final String series) {
        return values.getOrDefault(series, Double.NaN);
    }
}

package io.gossip.docs;

import io.gossip.GossipStore;
import io.gossip.core.monitoring.export.Metric;
import io.gossip.core.monitoring.export.ModuleMetrics;
import io.gossip.core.monitoring.export.NodeMetrics;
import io.gossip.spi.ModuleReporter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** What is measured of a node. */
final class MetricTable {
    /** More values than these have a table of their own. */
    private static final int MAX_VALUES = 4;

    private MetricTable() {}

    static Table make() {
        final Table table = new Table("metric", "name in Prometheus", "tag", "meaning");
        final List<Metric> all = new ArrayList<>(NodeMetrics.ALL);
        for (final ModuleReporter.Gauge gauge :
                ModuleMetrics.read(GossipStore.builder().nodeId("a").build())) {
            final List<Metric.Series> series = gauge.series().keySet().stream()
                    .map(tag -> new Metric.Series(tag, sample -> 0, sample -> 1))
                    .toList();
            all.add(new Metric(
                    gauge.name(), Metric.Kind.GAUGE, gauge.unit(), gauge.description(), gauge.tag(), series));
        }
        for (final Metric metric : all) {
            final String name = metric.prometheusName();
            table.row(
                    Table.code(metric.name()),
                    metric.kind() == Metric.Kind.TIMER
                            ? Table.code(name + "_count") + ", " + Table.code("_sum")
                            : Table.code(name),
                    tag(metric),
                    metric.description());
        }
        return table;
    }

    private static String tag(final Metric metric) {
        if (metric.tag().isEmpty()) {
            return "";
        }
        final String values =
                metric.series().stream().map(Metric.Series::tagValue).collect(Collectors.joining(", "));
        return Table.code(metric.tag())
                + (values.isEmpty() || metric.series().size() > MAX_VALUES ? "" : ": " + values);
    }
}

package io.gossip.docs;

import io.gossip.core.metric.Metric;
import io.gossip.core.metric.NodeMetrics;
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
        all.add(NodeMetrics.DUTY_SINCE);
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

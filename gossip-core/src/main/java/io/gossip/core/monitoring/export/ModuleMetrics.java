package io.gossip.core.monitoring.export;

import io.gossip.GossipStore;
import io.gossip.spi.ModuleReporter;
import java.util.List;

/** Collects the metrics of the extensions on the class path. Thread-safe. */
public final class ModuleMetrics {
    private static final List<ModuleReporter> REPORTERS = ModuleReporter.all();

    private ModuleMetrics() {}

    /** {@return the current gauges of all extensions} */
    public static List<ModuleReporter.Gauge> read(final GossipStore store) {
        return REPORTERS.stream()
                .flatMap(reporter -> reporter.gauges(store).stream())
                .toList();
    }

    /** {@return the name, unit and description of a gauge, without its series} */
    public static Metric definition(final ModuleReporter.Gauge gauge) {
        return new Metric(gauge.name(), Metric.Kind.GAUGE, gauge.unit(), gauge.description(), gauge.tag(), List.of());
    }
}

package io.gossip.micrometer;

import io.gossip.core.metric.Metric;
import io.gossip.core.metric.NodeMetrics;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/** Since when a node has which duty. These meters come and go with the duties: whoever reads the others brings them up to date. Any thread. */
final class DutyMeters {
    private final MultiGauge gauges;
    private final AtomicReference<Map<String, Double>> shown = new AtomicReference<>(Map.of());

    /** @param tags of the node */
    DutyMeters(final MeterRegistry registry, final Tags tags) {
        final Metric metric = NodeMetrics.DUTY_SINCE;
        gauges = MultiGauge.builder(metric.name())
                .tags(tags)
                .baseUnit(metric.unit())
                .description(metric.description())
                .register(registry);
    }

    /** @param duties by name, with the moment in seconds since 1970 */
    void show(final Map<String, Double> duties) {
        final Map<String, Double> before = shown.get();
        // Not under a lock: the registry has its own.
        if (!duties.equals(before) && shown.compareAndSet(before, duties)) {
            gauges.register(
                    duties.entrySet().stream()
                            .map(duty -> MultiGauge.Row.of(
                                    Tags.of(NodeMetrics.DUTY_SINCE.tag(), duty.getKey()), duty.getValue()))
                            .toList(),
                    true);
        }
    }
}

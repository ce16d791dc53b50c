package io.gossip.micrometer;

import io.gossip.Gossiper;
import io.gossip.InvalidValueException;
import io.gossip.core.monitoring.export.Metric;
import io.gossip.core.monitoring.export.Metric.Series;
import io.gossip.core.monitoring.export.ModuleMetrics;
import io.gossip.core.monitoring.export.NodeMetrics;
import io.gossip.core.monitoring.export.Sample;
import io.gossip.core.monitoring.export.Sampler;
import io.gossip.spi.Arguments;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import org.agrona.concurrent.NanoClock;

/**
 * Shows how a node does as meters, which docs/metrics.md lists, each with its cluster and its id as tags. Reading them asks the node
 * once a second at the most. The meters do not keep the node alive. Any thread.
 *
 * <pre>{@code new GossipMetrics(gossiper).bindTo(registry);}</pre>
 */
public final class GossipMetrics implements MeterBinder, AutoCloseable {
    private final List<Source> sources;
    private final List<Bound> bound = new ArrayList<>();
    private final List<ModuleMeters> modules = new ArrayList<>();

    private record Source(Gossiper node, Sampler sampler, Tags tags) {}

    private record Bound(MeterRegistry registry, Meter meter) {}

    /**
     * @param node in any phase of its life
     * @throws InvalidValueException when it is null
     */
    public GossipMetrics(final Gossiper node) {
        this(List.of(Arguments.notNull(node, "gossiper")), System::nanoTime);
    }

    GossipMetrics(final List<Gossiper> nodes, final NanoClock clock) {
        sources = nodes.stream()
                .map(node -> new Source(node, new Sampler(clock), tags(node)))
                .toList();
    }

    /**
     * {@return the same of several nodes}
     *
     * @param nodes of one process, which differ in id or cluster
     * @throws InvalidValueException when one is null
     */
    public static GossipMetrics ofAll(final Collection<Gossiper> nodes) {
        return new GossipMetrics(Arguments.copyOf(nodes, "gossipers"), System::nanoTime);
    }

    private static Tags tags(final Gossiper node) {
        return Tags.of(
                NodeMetrics.CLUSTER,
                node.configuration().node().clusterId(),
                NodeMetrics.NODE,
                node.nodeId().value());
    }

    /** Registers the meters. Those of a node that had the same name before, in the same process, go. */
    @Override
    public synchronized void bindTo(final MeterRegistry registry) {
        sources.forEach(source -> bind(source, registry));
    }

    private void bind(final Source source, final MeterRegistry registry) {
        final ModuleMeters ofModules = new ModuleMeters(registry, source.tags(), source.sampler());
        modules.add(ofModules);
        ofModules.update(source.node(), ModuleMetrics.read(source.node()));
        for (final Metric metric : NodeMetrics.ALL) {
            for (final Series series : metric.series()) {
                final Tags all =
                        metric.tag().isEmpty() ? source.tags() : source.tags().and(metric.tag(), series.tagValue());
                // Else the registry keeps the old meter, and goes on asking a node that is closed.
                registry.find(metric.name()).tags(all).meters().forEach(registry::remove);
                bound.add(new Bound(registry, register(source, ofModules, metric, series, all, registry)));
            }
        }
    }

    /** The registry refers to the node weakly; what reads the meters must not refer to it at all. */
    private static Meter register(
            final Source source,
            final ModuleMeters modules,
            final Metric metric,
            final Series series,
            final Tags all,
            final MeterRegistry registry) {
        final Gossiper node = source.node();
        final Sampler sampler = source.sampler();
        final ToDoubleFunction<Gossiper> value = of -> {
            final Sample sample = sampler.read(of);
            modules.update(of, sample.moduleGauges());
            return series.value().applyAsDouble(sample);
        };
        final String name = metric.name();
        final String description = metric.description();
        return switch (metric.kind()) {
            case COUNTER ->
                FunctionCounter.builder(name, node, value)
                        .tags(all)
                        .baseUnit(metric.unit().isEmpty() ? null : metric.unit())
                        .description(description)
                        .register(registry);
            case TIMER -> {
                final ToLongFunction<Gossiper> times =
                        of -> (long) series.times().applyAsDouble(sampler.read(of));
                yield FunctionTimer.builder(name, node, times, value, TimeUnit.SECONDS)
                        .tags(all)
                        .description(description)
                        .register(registry);
            }
            case GAUGE ->
                metric.unit().isEmpty()
                        ? Gauge.builder(name, node, value)
                                .tags(all)
                                .description(description)
                                .register(registry)
                        : TimeGauge.builder(name, node, TimeUnit.SECONDS, value)
                                .tags(all)
                                .description(description)
                                .register(registry);
        };
    }

    /** Takes the meters out of the registries that they were bound to. Idempotent; the node goes on. */
    @Override
    public synchronized void close() {
        bound.forEach(one -> removeIfRegistered(one.registry(), one.meter()));
        bound.clear();
        modules.forEach(ModuleMeters::close);
        modules.clear();
    }

    /** Removes a meter, unless a later node with the same id has replaced it with its own. */
    static void removeIfRegistered(final MeterRegistry registry, final Meter meter) {
        final Meter.Id id = meter.getId();
        if (registry.find(id.getName()).tags(id.getTags()).meters().stream().anyMatch(found -> found == meter)) {
            registry.remove(meter);
        }
    }
}

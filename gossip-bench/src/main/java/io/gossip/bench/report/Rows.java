package io.gossip.bench.report;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.openjdk.jmh.results.RunResult;

/** Puts what was measured beside its baselines, by the annotations of the benchmark classes. */
public final class Rows {
    private Rows() {}

    /**
     * @param results of JMH
     * @return a row for each, in their order
     */
    public static List<Row> of(final Collection<RunResult> results) {
        final List<Measurement> all = Measurement.of(results);
        return all.stream().map(measurement -> row(measurement, all)).toList();
    }

    /**
     * @param type full name of a benchmark class
     * @return its name without package and last word
     */
    public static String subject(final String type) {
        final String name = type.substring(type.lastIndexOf('.') + 1);
        return name.endsWith("Benchmark") ? name.substring(0, name.length() - "Benchmark".length()) : name;
    }

    /**
     * @param type full name of a benchmark class
     * @param operation one of its benchmarks
     * @return what it stands for when others are compared with it, else null
     */
    public static Baseline baselineOrNull(final String type, final String operation) {
        return method(type, operation).getAnnotation(Baseline.class);
    }

    /**
     * @param baseline a baseline
     * @param operation a benchmark of the same class
     * @return whether the one is compared with the other
     */
    public static boolean isFor(final Baseline baseline, final String operation) {
        return baseline.of().length == 0 || Arrays.asList(baseline.of()).contains(operation);
    }

    private static Row row(final Measurement measured, final List<Measurement> all) {
        final Baseline baseline = baselineOrNull(measured.type(), measured.operation());
        final Method method = method(measured.type(), measured.operation());
        final boolean mustNotAllocate = method.isAnnotationPresent(GarbageFree.class)
                || (baseline == null && method.getDeclaringClass().isAnnotationPresent(GarbageFree.class));
        return new Row(
                subject(measured.type()),
                measured.operation(),
                measured.parameters(),
                measured.score(),
                measured.error(),
                measured.unit(),
                measured.bytesPerOperation(),
                Row.Gate.of(mustNotAllocate, measured.bytesPerOperation(), measured.operations()),
                baseline == null ? null : baseline.value(),
                baseline == null ? ratios(measured, all) : List.of(),
                measured.counters());
    }

    private static List<Row.Ratio> ratios(final Measurement measured, final List<Measurement> all) {
        final List<Row.Ratio> ratios = new ArrayList<>();
        for (final Measurement other : all) {
            final Baseline baseline = baselineOrNull(other.type(), other.operation());
            if (baseline != null && other.isBeside(measured) && isFor(baseline, measured.operation())) {
                ratios.add(new Row.Ratio(baseline.value(), measured.ratioTo(other)));
            }
        }
        return ratios;
    }

    private static Class<?> type(final String name) {
        try {
            return Class.forName(name);
        } catch (final ClassNotFoundException e) {
            throw new IllegalStateException("no such benchmark, class=" + name, e);
        }
    }

    private static Method method(final String type, final String operation) {
        return Arrays.stream(type(type).getDeclaredMethods())
                .filter(method -> method.getName().equals(operation))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalStateException("no such benchmark, class=" + type + " method=" + operation));
    }
}

package io.gossip.bench.command;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

/** How long each benchmark runs, and at which of its parameters. */
enum Profile {
    /**
     * All of it in under three minutes on a quiet machine. On two cores the JVM may still compile after the warm-up, so a
     * contended read can look twice as slow as it is.
     */
    QUICK("quick: 1 fork, 2 iterations of 800 ms to warm up, 3 of 250 ms", 1, new Phase(2, 800), new Phase(3, 250)) {
        @Override
        List<Options> passes(final String regexOrNull, final List<String> flags) {
            if (regexOrNull != null) {
                return List.of(selected(regexOrNull, flags));
            }
            return List.of(quick(EVERYTHING, "1024", flags), quick(WITH_GOALS, "8192", flags));
        }

        @Override
        Map<String, List<String>> parameters() {
            return Map.of(OWNERS, List.of("1024", "8192"), "nodes", List.of("16"), "length", List.of("85"));
        }

        private Options quick(final String regex, final String owners, final List<String> flags) {
            return complete(
                            new OptionsBuilder()
                                    .parent(comparing(regex))
                                    .param(OWNERS, owners)
                                    .build(),
                            flags)
                    .build();
        }
    },
    /** For figures to be kept: all of it in about a quarter of an hour on a quiet machine. */
    FULL("full: 2 forks, 3 iterations of 1 s to warm up, 5 of 400 ms", 2, new Phase(3, 1_000), new Phase(5, 400)) {
        @Override
        List<Options> passes(final String regexOrNull, final List<String> flags) {
            if (regexOrNull != null) {
                return List.of(selected(regexOrNull, flags));
            }
            return List.of(
                    options(EVERYTHING, flags)
                            .exclude(CONTENDED)
                            .param(OWNERS, "1024")
                            .build(),
                    options(CONTENDED, flags).build(),
                    options(WITH_GOALS, flags).param(OWNERS, "128", "8192").build());
        }

        @Override
        Map<String, List<String>> parameters() {
            return Map.of();
        }
    };

    private static final String EVERYTHING = ".*";
    private static final String OWNERS = "owners";

    /** It has numbers of owners of its own. */
    private static final String CONTENDED = "ContendedReadBenchmark";

    /** What there is a goal for at other numbers of owners, and its baselines. */
    private static final String WITH_GOALS =
            "MergeBenchmark\\.(allNewer|nothingNew|mapAllNewer|mapNothingNew|slotsAllNewer|checksum)$|\\.ReadBenchmark\\.(read|map)$";

    private final String words;
    private final int forks;
    private final Phase warmUp;
    private final Phase measurement;

    Profile(final String words, final int forks, final Phase warmUp, final Phase measurement) {
        this.words = words;
        this.forks = forks;
        this.warmUp = warmUp;
        this.measurement = measurement;
    }

    /** Iterations of a length. */
    private record Phase(int iterations, long iterationMs) {
        TimeValue time() {
            return TimeValue.milliseconds(iterationMs);
        }
    }

    /** @return how long each benchmark runs, in words */
    String words() {
        return words;
    }

    /**
     * @param regexOrNull what is to run; null: all
     * @param flags of the JVMs to measure on
     * @return what JMH is to do, one after the other
     */
    abstract List<Options> passes(String regexOrNull, List<String> flags);

    /** {@return the parameter values to use in place of a benchmark's own, by name, when the user selects benchmarks} */
    abstract Map<String, List<String>> parameters();

    /** {@return one benchmark once more, with the parameters it had} */
    final Options again(final BenchmarkParams before, final List<String> flags) {
        final ChainedOptionsBuilder options = options("^" + Pattern.quote(before.getBenchmark()) + "$", flags);
        before.getParamsKeys().forEach(key -> options.param(key, before.getParam(key)));
        return options.build();
    }

    /** {@return the given options, with this profile's value for each one that they leave unset} */
    final ChainedOptionsBuilder complete(final Options given, final List<String> flags) {
        final ChainedOptionsBuilder options = timed(given, flags);
        parameters().forEach((name, values) -> {
            if (!given.getParameter(name).hasValue()) {
                options.param(name, values.toArray(String[]::new));
            }
        });
        return options;
    }

    /** {@return the options of a comparison, at this profile's parameter values} */
    final Options selected(final String regex, final List<String> flags) {
        return complete(comparing(regex), flags).build();
    }

    /** {@return the options of a comparison, without parameter values} */
    final ChainedOptionsBuilder options(final String regex, final List<String> flags) {
        return timed(comparing(regex), flags);
    }

    private static Options comparing(final String regex) {
        return new OptionsBuilder().include(regex).addProfiler(GCProfiler.class).build();
    }

    private ChainedOptionsBuilder timed(final Options given, final List<String> flags) {
        return new OptionsBuilder()
                .parent(given)
                .forks(given.getForkCount().orElse(forks))
                .warmupIterations(given.getWarmupIterations().orElse(warmUp.iterations()))
                .warmupTime(given.getWarmupTime().orElse(warmUp.time()))
                .measurementIterations(given.getMeasurementIterations().orElse(measurement.iterations()))
                .measurementTime(given.getMeasurementTime().orElse(measurement.time()))
                .shouldFailOnError(given.shouldFailOnError().orElse(true))
                .jvmArgs(given.getJvmArgs().orElse(flags).toArray(String[]::new));
    }
}

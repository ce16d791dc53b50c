package io.gossip.sim.swarm;

import io.gossip.InvalidValueException;
import io.gossip.spi.file.TimeText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import java.util.logging.LogManager;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs seeds of several kinds of swarm test on all cores, and gives each kind an equal share of the time. CONTRIBUTING.md has the command. */
public final class SwarmSearch {
    private static final String USAGE =
            "give a time such as 10m, and optionally KIND, KIND:SEED or KIND:FIRST-LAST, separated by commas";
    private static final Pattern SEEDS = Pattern.compile("([a-z]+)(?::(\\d{1,18})(?:-(\\d{1,18}))?)?");
    private static final long PROGRESS_INTERVAL_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long UNLIMITED = Long.MAX_VALUE;

    /** A range of seeds of one kind, with its results so far. */
    private static final class Job {
        private final SwarmKind kind;
        private final long first;
        private final long last;
        private final SortedSet<Long> failed = new TreeSet<>();
        private long started;
        private long finished;
        private long spentNs;

        Job(final SwarmKind kind, final long first, final long last) {
            this.kind = kind;
            this.first = first;
            this.last = last;
        }
    }

    private record Attempt(Job job, long seed, long startNs) {}

    private final List<Job> jobs = new ArrayList<>();
    private final Consumer<String> out;
    private final LongSupplier clock;
    private final long startNs;
    private long limitNs = UNLIMITED;
    private long reportedNs;

    /** Parses the arguments. A kind that is given without seeds begins at {@code freshSeed}. */
    SwarmSearch(final String arguments, final long freshSeed, final LongSupplier clock, final Consumer<String> out) {
        this.out = out;
        this.clock = clock;
        startNs = clock.getAsLong();
        reportedNs = startNs;
        for (final String argument : arguments.strip().split("[, ]+", -1)) {
            if (argument.matches("\\d.*[a-z]")) {
                limitNs = TimeText.parse(argument).toNanos();
            } else {
                jobs.add(parseJob(argument, freshSeed));
            }
        }
        if (jobs.isEmpty()) {
            Stream.of(SwarmKind.values()).forEach(kind -> jobs.add(new Job(kind, freshSeed, UNLIMITED)));
        }
        if (limitNs == UNLIMITED && jobs.stream().anyMatch(job -> job.last == UNLIMITED)) {
            throw new InvalidValueException("the search would never end, arguments='" + arguments + "'; " + USAGE);
        }
    }

    private static Job parseJob(final String argument, final long freshSeed) {
        final Matcher parts = SEEDS.matcher(argument);
        if (!parts.matches()) {
            throw new InvalidValueException("neither a time nor seeds, argument='" + argument + "'; " + USAGE);
        }
        final SwarmKind kind = SwarmKind.parse(parts.group(1));
        if (parts.group(2) == null) {
            return new Job(kind, freshSeed, UNLIMITED);
        }
        final long first = Long.parseLong(parts.group(2));
        final long last = parts.group(3) == null ? first : Long.parseLong(parts.group(3));
        if (last < first) {
            throw new InvalidValueException(
                    "the range is empty, argument='" + argument + "'; put the lower seed first");
        }
        return new Job(kind, first, last);
    }

    /** Exits with 1 if a seed fails, and with 2 if the arguments are invalid. */
    public static void main(final String... arguments) {
        LogManager.getLogManager().reset();
        try {
            // A seed takes longer than a millisecond, so a later search repeats none.
            final SwarmSearch search = new SwarmSearch(
                    String.join(",", arguments), System.currentTimeMillis(), System::nanoTime, System.out::println);
            System.exit(search.run(Runtime.getRuntime().availableProcessors(), SwarmKind::run) ? 0 : 1);
        } catch (final InvalidValueException e) {
            System.err.println(e.getMessage());
            System.exit(2);
        }
    }

    /** Runs the seeds, and returns whether all have passed. */
    boolean run(final int threads, final ObjLongConsumer<SwarmKind> test) {
        Stream.generate(() -> CompletableFuture.runAsync(() -> work(test), task -> new Thread(task).start()))
                .limit(threads)
                .toList()
                .forEach(CompletableFuture::join);
        summarize();
        return failures() == 0;
    }

    private void work(final ObjLongConsumer<SwarmKind> test) {
        for (Optional<Attempt> next = take(); next.isPresent(); next = take()) {
            try {
                test.accept(next.get().job.kind, next.get().seed);
            } catch (final RuntimeException | Error e) {
                onFailure(next.get(), e);
            }
            onFinished(next.get());
        }
    }

    private synchronized Optional<Attempt> take() {
        final long nowNs = clock.getAsLong();
        return jobs.stream()
                .filter(job -> nowNs - startNs < limitNs && job.first + job.started <= job.last)
                .min(Comparator.comparingLong(job -> job.spentNs))
                .map(job -> new Attempt(job, job.first + job.started++, nowNs));
    }

    /** Only the replay of a single seed prints its schedule. */
    private synchronized void onFailure(final Attempt attempt, final Throwable failure) {
        final Job job = attempt.job;
        job.failed.add(attempt.seed);
        final String text = job.kind + " "
                + (failure instanceof AssertionError ? failure.getMessage() : "seed " + attempt.seed + ": " + failure);
        out.accept(job.first == job.last ? text : text.lines().findFirst().orElseThrow());
    }

    private synchronized void onFinished(final Attempt attempt) {
        final long nowNs = clock.getAsLong();
        attempt.job.finished++;
        attempt.job.spentNs += nowNs - attempt.startNs;
        if (nowNs - reportedNs >= PROGRESS_INTERVAL_NS) {
            reportedNs = nowNs;
            printTotal();
        }
    }

    private long failures() {
        return jobs.stream().mapToLong(job -> job.failed.size()).sum();
    }

    private void printTotal() {
        out.accept("After " + TimeUnit.NANOSECONDS.toSeconds(clock.getAsLong() - startNs) + " s, " + failures() + " of "
                + jobs.stream().mapToLong(job -> job.finished).sum() + " seeds have failed.");
    }

    private void summarize() {
        out.accept("kind         seeds  failed    rate  first seed");
        for (final Job job : jobs) {
            final double percent = 100.0 * job.failed.size() / Math.max(1, job.finished);
            out.accept(String.format(
                    Locale.ROOT,
                    "%-10s %7d %7d %5.1f %%  %d",
                    job.kind,
                    job.finished,
                    job.failed.size(),
                    percent,
                    job.first));
        }
        printTotal();
        jobs.forEach(job -> job.failed.forEach(seed -> out.accept(job.kind.replayCommand() + seed)));
    }
}

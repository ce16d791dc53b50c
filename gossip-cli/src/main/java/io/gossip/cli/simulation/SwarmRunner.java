package io.gossip.cli.simulation;

import io.gossip.core.monitoring.export.Json;
import io.gossip.sim.swarm.Swarm;
import io.gossip.spi.Arguments;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs consecutive seeds of the swarm test, and prints the outcome of each as soon as it is known. An instance runs once. */
public final class SwarmRunner {
    /** The value of {@code --scenario} that selects the swarm test. */
    public static final String SCENARIO = "swarm";

    private static final int MAX_SEEDS = 1_000_000;
    private static final int MAX_JOBS = 1_024;

    private final Swarm swarm;
    private final long firstSeed;
    private final int seeds;
    private final int jobs;
    private final AtomicInteger started = new AtomicInteger();

    // Guarded by this object's lock.
    private final SortedMap<Long, String> failures = new TreeMap<>();
    private int finished;

    /**
     * Creates a runner.
     *
     * @param jobs the number of seeds that run in parallel
     * @throws io.gossip.InvalidValueException if a count is out of range
     */
    public SwarmRunner(final Swarm swarm, final long firstSeed, final int seeds, final int jobs) {
        Arguments.inRange(seeds, 1, MAX_SEEDS, "seeds");
        Arguments.inRange(jobs, 1, MAX_JOBS, "jobs");
        this.swarm = swarm;
        this.firstSeed = firstSeed;
        this.seeds = seeds;
        this.jobs = Math.min(jobs, seeds);
    }

    /**
     * Runs all seeds, also after one has failed.
     *
     * @param isJson whether to print one JSON object at the end instead of lines
     * @return whether all seeds passed
     */
    public boolean run(final PrintWriter out, final boolean isJson) throws InterruptedException {
        final PrintWriter progress = isJson ? new PrintWriter(PrintWriter.nullWriter()) : out;
        final Callable<Void> worker = () -> {
            for (int index = started.getAndIncrement(); index < seeds; index = started.getAndIncrement()) {
                runSeed(firstSeed + index, progress);
            }
            return null;
        };
        final ExecutorService workers = Executors.newFixedThreadPool(jobs);
        try {
            for (final Future<Void> result : workers.invokeAll(Collections.nCopies(jobs, worker))) {
                result.get();
            }
        } catch (final ExecutionException e) {
            throw new IllegalStateException("the swarm test could not run: " + e.getCause(), e.getCause());
        } finally {
            started.set(seeds);
            workers.shutdownNow();
        }
        return summarize(out, isJson);
    }

    private void runSeed(final long seed, final PrintWriter progress) {
        try {
            report(String.format("seed %d passed, trace %016x", seed, swarm.run(seed)), progress);
        } catch (final AssertionError e) {
            synchronized (this) {
                failures.put(seed, e.getMessage());
            }
            report(e.getMessage(), progress);
        }
    }

    private synchronized void report(final String outcome, final PrintWriter progress) {
        finished++;
        progress.println(finished + " of " + seeds + ": " + outcome);
        progress.flush();
    }

    private synchronized boolean summarize(final PrintWriter out, final boolean isJson) {
        final int passed = seeds - failures.size();
        if (isJson) {
            final List<Json> failed = new ArrayList<>();
            failures.forEach((seed, message) ->
                    failed.add(Json.object().put("seed", seed).put("message", message)));
            out.println(Json.object()
                    .put("scenario", SCENARIO)
                    .put("passed", passed)
                    .put("failures", failed));
        } else {
            out.println(passed + " of " + seeds + " seeds passed."
                    + (failures.isEmpty() ? "" : " Failed: " + failures.keySet()));
        }
        out.flush();
        return failures.isEmpty();
    }
}

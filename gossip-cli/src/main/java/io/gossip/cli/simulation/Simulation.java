package io.gossip.cli.simulation;

import io.gossip.GossipException;
import io.gossip.sim.experiment.Experiment;
import io.gossip.sim.experiment.ExperimentResult;
import io.gossip.sim.experiment.ExperimentSettings;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** Runs all points with all seeds, each run on one thread. */
public final class Simulation {
    private final SimulationSettings settings;
    private final Progress progress;
    private final Consumer<PointResult> done;

    private Simulation(final SimulationSettings settings, final Progress progress, final Consumer<PointResult> done) {
        this.settings = settings;
        this.progress = progress;
        this.done = done;
    }

    /**
     * Runs it.
     *
     * @param settings what to run
     * @param out takes the results of each point as soon as they are there; empty for nowhere
     * @param columns how wide its lines may be
     * @param progress a terminal for a line that says how far it is; empty when there is none
     * @return what came of it
     * @throws GossipException when a run fails, or the heap is too small
     */
    public static SimulationResult run(
            final SimulationSettings settings,
            final Optional<PrintWriter> out,
            final int columns,
            final Optional<PrintWriter> progress)
            throws InterruptedException {
        NeededMemory.check(settings, Runtime.getRuntime().maxMemory());
        final int runs = settings.turns().size() * settings.seedCount();
        final Progress line = new Progress(progress, runs, System::nanoTime);
        final Consumer<PointResult> done = result -> {
            line.clear();
            out.ifPresent(paper -> {
                paper.print(TextReport.of(settings, result, columns));
                paper.flush();
            });
        };
        try {
            return new SimulationResult(settings, new Simulation(settings, line, done).runAll());
        } finally {
            line.clear();
        }
    }

    private List<PointResult> runAll() throws InterruptedException {
        final ExecutorService workers = Executors.newFixedThreadPool(settings.jobs(), work -> {
            final Thread thread = new Thread(work, "gossip-sim");
            thread.setDaemon(true);
            return thread;
        });
        try {
            final Map<Point, List<CompletableFuture<ExperimentResult>>> runs = new IdentityHashMap<>();
            settings.points().forEach(point -> runs.put(point, new ArrayList<>()));
            for (final List<Point> turn : settings.turns()) {
                for (final long seed : settings.seeds()) {
                    final List<CompletableFuture<ExperimentResult>> acts = new ArrayList<>();
                    for (final Point point : turn) {
                        final CompletableFuture<ExperimentResult> act = new CompletableFuture<>();
                        acts.add(act);
                        runs.get(point).add(act);
                    }
                    workers.execute(() -> run(turn, seed, acts));
                }
            }
            final Map<Point, PointResult> results = new IdentityHashMap<>();
            for (final List<Point> turn : settings.turns()) {
                for (final Point point : turn) {
                    final PointResult result = await(point, runs.get(point));
                    results.put(point, result);
                    done.accept(result);
                }
            }
            return settings.points().stream().map(results::get).toList();
        } finally {
            workers.shutdownNow();
        }
    }

    /** @param results one for each point; those that a failure leaves open fail with it */
    private void run(final List<Point> turn, final long seed, final List<CompletableFuture<ExperimentResult>> results) {
        final Iterator<CompletableFuture<ExperimentResult>> next = results.iterator();
        try {
            final List<ExperimentSettings> acts =
                    turn.stream().map(Point::settings).toList();
            Experiment.runInTurn(
                    acts,
                    turn.get(0).layout(),
                    seed,
                    progress.of(turn, seed),
                    result -> next.next().complete(result));
            progress.onDone();
        } catch (final Throwable e) { // an OutOfMemoryError too: somebody waits for the rest
            while (next.hasNext()) {
                next.next().completeExceptionally(e);
            }
        }
    }

    private static PointResult await(final Point point, final List<CompletableFuture<ExperimentResult>> runs)
            throws InterruptedException {
        final List<ExperimentResult> bySeed = new ArrayList<>();
        for (final CompletableFuture<ExperimentResult> run : runs) {
            try {
                bySeed.add(run.get());
            } catch (final ExecutionException e) {
                throw failure(point, e.getCause());
            }
        }
        return new PointResult(point, bySeed);
    }

    private static RuntimeException failure(final Point point, final Throwable cause) {
        if (cause instanceof OutOfMemoryError) {
            return NeededMemory.exhausted(point, cause);
        }
        return cause instanceof RuntimeException known ? known : new IllegalStateException(cause);
    }
}

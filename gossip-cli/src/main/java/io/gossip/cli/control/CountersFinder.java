package io.gossip.cli.control;

import io.gossip.CountersFileException;
import io.gossip.NodeId;
import io.gossip.core.shell.counters.CountersReading;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds agents by their counters files, without a word to them: those that hang, and those that have died, too, until another of
 * that id takes their place. Any thread.
 */
public final class CountersFinder {
    private final List<RunDirectory> directories;

    /** @param directories where the files may be, the command's own first: those of others count only where there is none in it */
    public CountersFinder(final List<RunDirectory> directories) {
        this.directories = List.copyOf(directories);
    }

    /**
     * @param wanted the agent, or nobody in particular where only one runs, or none does and only one has died
     * @return what it has counted
     * @throws ControlException when there is none, or several and no choice; the message lists them
     */
    public CountersReading read(final Optional<NodeId> wanted) {
        return wanted.isPresent() ? read(wanted.get()) : readOnly();
    }

    private CountersReading read(final NodeId wanted) {
        return find(wanted).orElseThrow(() -> {
            final List<CountersReading> all = readAll(directories);
            return new ControlException("no such agent has run, agent='" + wanted + "' known=" + nodes(all)
                    + (all.isEmpty() ? " " + AgentFinder.placesOf(directories) : ""));
        });
    }

    /**
     * @param wanted the agent
     * @return what it has counted; empty when it has never run, or has left
     */
    public Optional<CountersReading> find(final NodeId wanted) {
        final List<CountersReading> found = new ArrayList<>();
        for (final RunDirectory directory : directories) {
            tryRead(directory.countersOf(wanted)).ifPresent(found::add);
        }
        return found.stream()
                .filter(CountersFinder::isAlive)
                .findFirst()
                .or(() -> found.stream().findFirst());
    }

    private static boolean isAlive(final CountersReading reading) {
        return reading.isAlive(System.currentTimeMillis());
    }

    private CountersReading readOnly() {
        final List<CountersReading> own = readAll(directories.subList(0, 1));
        final List<CountersReading> others = readAll(directories.subList(1, directories.size()));
        final List<CountersReading> found = Stream.of(alive(own), alive(others), own, others)
                .filter(readings -> !readings.isEmpty())
                .findFirst()
                .orElseThrow(() -> new ControlException("no agent is running, " + AgentFinder.placesOf(directories)));
        if (found.size() > 1) {
            final boolean isAlive = isAlive(found.get(0));
            throw new ControlException("several agents " + (isAlive ? "are running" : "have died")
                    + ", choose one with --agent, " + (isAlive ? "running=" : "dead=") + nodes(found));
        }
        return found.get(0);
    }

    private static List<CountersReading> alive(final List<CountersReading> readings) {
        return readings.stream().filter(CountersFinder::isAlive).toList();
    }

    private static List<CountersReading> readAll(final List<RunDirectory> directories) {
        return directories.stream()
                .flatMap(directory -> directory.counters().stream())
                .flatMap(file -> tryRead(file).stream())
                .toList();
    }

    /** An agent that leaves takes its file along, perhaps between two looks. */
    private static Optional<CountersReading> tryRead(final Path file) {
        try {
            return Files.exists(file) ? Optional.of(CountersReading.read(file)) : Optional.empty();
        } catch (final CountersFileException e) {
            if (Files.exists(file)) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private static List<String> nodes(final List<CountersReading> readings) {
        return readings.stream().map(reading -> reading.node().value()).toList();
    }
}

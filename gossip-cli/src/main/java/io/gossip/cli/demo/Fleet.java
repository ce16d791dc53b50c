package io.gossip.cli.demo;

import io.gossip.NodeId;
import io.gossip.cli.control.ControlException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * All agents of one demonstration, with a folder of their own for logs and sockets. However this process ends, they end:
 * on {@link #close}, in its shutdown, or for want of standard input. One thread, but for the shutdown.
 */
final class Fleet implements AutoCloseable {
    private static final int MAX_DELETE_ATTEMPTS = 100;

    final Path folder;
    final List<DemoAgent> agents;
    private volatile boolean isEnding;
    private final Thread hook = new Thread(this::end, "gossip-demo-end");

    /** @param size how many; none is started yet */
    Fleet(final int size) throws IOException {
        folder = Files.createTempDirectory("gossip-demo");
        agents = IntStream.rangeClosed(1, size)
                .mapToObj(i -> new DemoAgent(NodeId.of("n" + i), folder))
                .toList();
        Runtime.getRuntime().addShutdownHook(hook);
    }

    DemoAgent first() {
        return agents.get(0);
    }

    DemoAgent last() {
        return agents.get(agents.size() - 1);
    }

    /** Asks every agent for what it sees. */
    Map<NodeId, Observation> observe() {
        final Map<NodeId, Observation> seen = new TreeMap<>(Comparator.comparingInt(this::place));
        agents.forEach(agent -> seen.put(agent.node, agent.observe()));
        return seen;
    }

    /** In the order of their numbers, which is not that of their names. */
    private int place(final NodeId node) {
        return Integer.parseInt(node.value().substring(1));
    }

    /** @throws ControlException when one ended though nobody ended it, or all are being ended by a signal */
    void checkAlive() {
        if (isEnding) {
            throw new ControlException("the demo was stopped before it finished");
        }
        for (final DemoAgent agent : agents) {
            if (agent.hasDied()) {
                throw new ControlException("a process exited unexpectedly, node='" + agent.node + "' " + agent.life()
                        + " output=" + agent.lastWords());
            }
        }
    }

    private void end() {
        isEnding = true;
        agents.forEach(DemoAgent::kill);
        try {
            delete(folder);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Deletes a tree, in which a command that searches for agents may create and delete files meanwhile. */
    private static void delete(final Path path) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                Files.deleteIfExists(path);
                return;
            } catch (final DirectoryNotEmptyException e) {
                if (attempt == MAX_DELETE_ATTEMPTS) {
                    throw e;
                }
            }
            try (Stream<Path> children = Files.list(path)) {
                for (final Path child : children.toList()) {
                    delete(child);
                }
            }
        }
    }

    /** Ends all that still run, and removes the folder. */
    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (final IllegalStateException e) {
            // The process is ending, and the hook does the rest.
            return;
        }
        end();
    }
}

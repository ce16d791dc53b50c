package io.gossip.cli.control;

import io.gossip.NodeId;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds running agents by their sockets, and removes the sockets of dead ones on the way. Any thread. */
public final class AgentFinder {
    private static final Duration GREETING_TIME = Duration.ofSeconds(1);

    private final List<RunDirectory> directories;

    /** @param directories where the sockets may be, the command's own first: those of others count only where there is none in it */
    public AgentFinder(final List<RunDirectory> directories) {
        this.directories = List.copyOf(directories);
    }

    /**
     * One agent that answers.
     *
     * @param node who it is
     * @param socket where it listens
     */
    public record Found(NodeId node, Path socket) {}

    /**
     * @param wanted the agent, or nobody in particular where only one runs
     * @return that agent
     * @throws ControlException when there is none, or several and no choice; the message lists them
     */
    public Found find(final Optional<NodeId> wanted) {
        return wanted.isPresent() ? find(wanted.get()) : findOnly();
    }

    private Found find(final NodeId wanted) {
        for (final RunDirectory directory : directories) {
            final Optional<Found> found = probe(directory, directory.socketOf(wanted))
                    .filter(answering -> answering.node().equals(wanted));
            if (found.isPresent()) {
                return found.get();
            }
        }
        final Survey survey = survey(directories);
        throw new ControlException("no such agent is running, agent='" + wanted + "' running=" + survey
                + (survey.isEmpty() ? " " + placesOf(directories) : ""));
    }

    private Found findOnly() {
        final Survey own = survey(directories.subList(0, 1));
        final Survey survey = own.isEmpty() ? survey(directories.subList(1, directories.size())) : own;
        if (survey.running().size() + survey.silent().size() > 1) {
            throw new ControlException("several agents are running, choose one with --agent, running=" + survey);
        }
        if (!survey.silent().isEmpty()) {
            throw new ControlException(
                    "the agent does not answer, socket='" + survey.silent().get(0) + "'");
        }
        return survey.running().stream()
                .findFirst()
                .orElseThrow(() -> new ControlException("no agent is running, " + placesOf(directories)));
    }

    /** @return where was looked for agents, and what to do about one that is elsewhere */
    static String placesOf(final List<RunDirectory> looked) {
        return "directory='"
                + looked.stream().map(directory -> directory.path().toString()).collect(Collectors.joining("' or '"))
                + "'; run this command as the agent's user, with the XDG_RUNTIME_DIR it was started with";
    }

    /**
     * What the sockets led to.
     *
     * @param running the agents that answer, sorted by path of their sockets
     * @param silent sockets behind which somebody is who does not answer: frozen, or busy
     */
    private record Survey(List<Found> running, List<Path> silent) {
        boolean isEmpty() {
            return running.isEmpty() && silent.isEmpty();
        }

        /** The ids, for people. */
        @Override
        public String toString() {
            return Stream.concat(
                            running.stream().map(found -> found.node().value()),
                            silent.stream().map(socket -> socket.getFileName() + " (does not answer)"))
                    .toList()
                    .toString();
        }
    }

    private static Survey survey(final List<RunDirectory> directories) {
        final Survey survey = new Survey(new ArrayList<>(), new ArrayList<>());
        for (final RunDirectory directory : directories) {
            for (final Path socket : directory.sockets()) {
                try {
                    probe(directory, socket).ifPresent(survey.running()::add);
                } catch (final ControlException e) {
                    survey.silent().add(socket);
                }
            }
        }
        return survey;
    }

    private static Optional<Found> probe(final RunDirectory directory, final Path socket) {
        if (!Files.exists(socket)) {
            return Optional.empty();
        }
        try (ControlClient client = ControlClient.connect(socket, GREETING_TIME)) {
            return Optional.of(new Found(client.node(), socket));
        } catch (final ConnectException e) {
            directory.removeIfDead(socket);
            return Optional.empty();
        }
    }
}

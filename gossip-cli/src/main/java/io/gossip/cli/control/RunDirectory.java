package io.gossip.cli.control;

import io.gossip.NodeId;
import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The directory of one user's control sockets. Invariants:
 *
 * <ol>
 *   <li>It belongs to this user and nobody else may enter it (0700, or an ACL to that effect); otherwise it is not used.
 *   <li>A socket in it is made and removed under its {@link DirectoryLock} only.
 *   <li>A socket is removed by its own agent, or by one who found under the lock that nobody listens on it. So the
 *       socket of a running agent is never removed by another.
 * </ol>
 *
 * Immutable; any thread.
 */
public final class RunDirectory {
    private static final String COUNTERS_SUFFIX = ".counters";

    /** Names are shortened to fit a path of this many bytes. Commands and agents of all releases must derive the same name. */
    private static final int NAMING_LENGTH = 103;

    private final Path path;
    private final int maxNameLength;

    private RunDirectory(final Path path) {
        this.path = path;
        this.maxNameLength = Math.max(SocketName.MIN_LENGTH, NAMING_LENGTH - 1 - UnixSockets.lengthOf(path));
    }

    /**
     * @param path made when missing; its parent must exist
     * @return the directory, checked
     * @throws ControlException when it cannot be made, or others could reach what is in it
     */
    public static RunDirectory open(final Path path) {
        final RunDirectory directory = new RunDirectory(path);
        try {
            OwnerOnly.createDirectory(path);
        } catch (final FileAlreadyExistsException e) {
            directory.check();
        } catch (final IOException | UnsupportedOperationException e) {
            throw new ControlException(
                    "cannot create the directory for sockets, directory='" + path + "' cause=" + e, e);
        }
        return directory;
    }

    /**
     * @param path may be missing: then nobody is found in it
     * @return the directory, checked if it is there
     * @throws ControlException when others could reach what is in it
     */
    static RunDirectory at(final Path path) {
        final RunDirectory directory = new RunDirectory(path);
        if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            directory.check();
        }
        return directory;
    }

    /** In a directory for temporary files anybody may have made one of that name first. */
    private void check() {
        try {
            if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) || !OwnerOnly.isPrivate(path)) {
                throw new ControlException("not a directory that only its owner can enter (0700), directory='" + path
                        + "' " + OwnerOnly.describeAccess(path) + "; restrict it to its owner, or remove it");
            }
            if (!belongsToThisUser()) {
                throw new ControlException("belongs to another user, directory='" + path + "'");
            }
        } catch (final IOException e) {
            throw new ControlException("cannot be used for sockets, directory='" + path + "' cause=" + e, e);
        }
    }

    /** Creates a file only if the names do not decide, because that can fail another program's removal of the directory. */
    private boolean belongsToThisUser() throws IOException {
        final UserPrincipal owner = Files.getOwner(path);
        if (ProcessHandle.current().info().user().equals(Optional.of(owner.getName()))) {
            return true;
        }
        final Path own = Files.createTempFile(path, ".owner", "");
        try {
            return Files.getOwner(own).equals(owner);
        } finally {
            Files.deleteIfExists(own);
        }
    }

    /** @return where it is, absolute */
    public Path path() {
        return path;
    }

    /** @return where the socket of an agent is while it runs */
    public Path socketOf(final NodeId node) {
        return path.resolve(SocketName.of(node, maxNameLength));
    }

    /** @return where an agent copies its counters to, beside its socket */
    public Path countersOf(final NodeId node) {
        final String socket = SocketName.of(node, maxNameLength);
        return path.resolve(socket.substring(0, socket.length() - SocketName.SUFFIX.length()) + COUNTERS_SUFFIX);
    }

    /** @return all counters files, sorted by path; some may be of dead agents */
    List<Path> counters() {
        return files(COUNTERS_SUFFIX);
    }

    /** @return all sockets, sorted by path; some may be left over from dead agents */
    List<Path> sockets() {
        return files(SocketName.SUFFIX);
    }

    private List<Path> files(final String suffix) {
        try (Stream<Path> files = Files.list(path)) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .sorted()
                    .toList();
        } catch (final IOException e) {
            if (!Files.exists(path)) {
                return List.of();
            }
            throw new ControlException("cannot be listed, directory='" + path + "' cause=" + e, e);
        }
    }

    /** Makes a socket that listens; one of a dead agent in its place is removed before. */
    BoundSocket bind(final Path socket, final NodeId node) {
        try {
            return DirectoryLock.holding(path, () -> {
                requireFree(node);
                Files.deleteIfExists(socket);
                return bind(socket);
            });
        } catch (final IOException e) {
            throw new ControlException("cannot create the control socket, socket='" + socket + "' cause=" + e, e);
        }
    }

    /**
     * @param node who is to run
     * @throws ControlException when an agent of that id runs
     */
    public void requireFree(final NodeId node) {
        final Path socket = socketOf(node);
        if (isListenedOn(socket)) {
            throw new ControlException(
                    "an agent with this id is already running, id='" + node + "' socket='" + socket + "'");
        }
    }

    private static BoundSocket bind(final Path socket) throws IOException {
        final ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            UnixSockets.bind(server, socket);
            OwnerOnly.restrictSocket(socket);
            return BoundSocket.of(socket, server);
        } catch (final IOException | ControlException e) {
            server.close();
            throw e;
        }
    }

    /** Removes the socket of a dead agent, unless another has taken its place meanwhile. */
    void removeIfDead(final Path socket) {
        try {
            DirectoryLock.holding(path, () -> !isListenedOn(socket) && Files.deleteIfExists(socket));
        } catch (final IOException e) {
            throw new ControlException("cannot remove a dead agent's socket, socket='" + socket + "' cause=" + e, e);
        }
    }

    private static boolean isListenedOn(final Path socket) {
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            channel.configureBlocking(false);
            UnixSockets.connect(channel, socket, Duration.ofSeconds(3));
            return true;
        } catch (final ConnectException e) {
            return false;
        } catch (final IOException e) {
            // The connect timed out, or the queue of connections is full: a process is there.
            return Files.exists(socket, LinkOption.NOFOLLOW_LINKS);
        }
    }

    /** Ends a server and removes its socket, in one step for everybody who holds the lock. */
    void release(final BoundSocket socket) {
        try (ServerSocketChannel server = socket.channel()) {
            if (server.isOpen() && socket.isThere()) {
                removeOwn(socket);
            }
        } catch (final IOException e) {
            // What is left of it is a dead agent's socket, which the next one to look removes.
            return;
        }
    }

    private void removeOwn(final BoundSocket socket) throws IOException {
        try {
            DirectoryLock.holding(path, () -> socket.isThere() && Files.deleteIfExists(socket.path()));
        } catch (final ControlException e) {
            // Somebody keeps the lock: better a dead socket than an agent that does not end.
            return;
        }
    }
}

package io.gossip.cli.control;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Binds and connects Unix domain sockets at paths of any length.
 *
 * <p>A socket address holds about 100 bytes, and the temporary folder of macOS takes half of them. The limit applies only to
 * the path that is passed to the system call. A longer path is therefore reached through a symbolic link, which
 * exists in a private folder under {@code /tmp} for the duration of the call.
 */
final class UnixSockets {
    /** The longest path that the JDK binds on every system, in bytes: two less than the 104 of a socket address on macOS. */
    static final int MAX_PATH_LENGTH = 102;

    /** The limit on Linux and Windows, where {@code /tmp} may be read-only or missing. */
    private static final int MAX_LINUX_PATH_LENGTH = 106;

    private static final Path SHORT_FOLDER = Path.of("/tmp");
    private static final long CONNECT_POLL_NS = 1_000_000;

    private UnixSockets() {}

    static void bind(final ServerSocketChannel channel, final Path socket) throws IOException {
        final Path link = linkOrNull(socket, socket.toAbsolutePath().getParent());
        if (link == null) {
            channel.bind(UnixDomainSocketAddress.of(socket));
            return;
        }
        // The socket's own name may be too long even behind the link, so it is bound under a short, unique one.
        final Path temporary = link.resolve(link.getParent().getFileName());
        try {
            channel.bind(UnixDomainSocketAddress.of(temporary));
            Files.move(temporary, socket);
        } finally {
            Files.deleteIfExists(temporary);
            remove(link);
        }
    }

    /**
     * Returns when the channel is connected. On Windows, the connect of a non-blocking channel may complete or be refused only later.
     *
     * @throws java.net.ConnectException when no process listens
     * @throws SocketTimeoutException when a non-blocking channel is not connected in time
     */
    static void connect(final SocketChannel channel, final Path socket, final Duration timeout) throws IOException {
        final Path link = linkOrNull(socket, socket.toAbsolutePath());
        try {
            if (!channel.connect(UnixDomainSocketAddress.of(link == null ? socket : link))) {
                finishConnect(channel, timeout);
            }
        } finally {
            remove(link);
        }
    }

    private static void finishConnect(final SocketChannel channel, final Duration timeout) throws IOException {
        final long beginNs = System.nanoTime();
        while (!channel.finishConnect()) {
            if (Duration.ofNanos(System.nanoTime() - beginNs).compareTo(timeout) >= 0) {
                throw new SocketTimeoutException("the connect timed out, timeout=" + timeout);
            }
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException("the connect was interrupted");
            }
            LockSupport.parkNanos(CONNECT_POLL_NS);
        }
    }

    /** {@return the length of a path in a socket address, in bytes} */
    static int lengthOf(final Path path) {
        return path.toString().getBytes(StandardCharsets.UTF_8).length;
    }

    /** Returns a new link to the target, or null if the socket's own path is to be used. */
    private static Path linkOrNull(final Path socket, final Path target) {
        if (lengthOf(socket) <= MAX_PATH_LENGTH) {
            return null;
        }
        try {
            final Path folder = Files.createTempDirectory(SHORT_FOLDER, "gossip-link");
            try {
                return Files.createSymbolicLink(folder.resolve("to"), target);
            } catch (final IOException e) {
                Files.delete(folder);
                throw e;
            }
        } catch (final IOException e) {
            if (lengthOf(socket) <= MAX_LINUX_PATH_LENGTH) {
                return null;
            }
            // Unchecked, because callers take an IOException for a sign of whether the agent is alive.
            throw new ControlException(
                    "the path is too long for a socket and cannot be linked from " + SHORT_FOLDER + ", directory='"
                            + socket.getParent() + "' cause=" + e
                            + "; set XDG_RUNTIME_DIR to a shorter folder, or for the demo"
                            + " set JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=FOLDER",
                    e);
        }
    }

    private static void remove(final Path linkOrNull) throws IOException {
        if (linkOrNull != null) {
            Files.deleteIfExists(linkOrNull);
            Files.deleteIfExists(linkOrNull.getParent());
        }
    }
}

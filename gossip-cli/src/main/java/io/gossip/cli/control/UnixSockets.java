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
 * the path that is passed to the system call. A longer path is therefore reached through a symbolic link to its directory, which
 * exists in a private folder under {@code /tmp} for the duration of the call.
 */
final class UnixSockets {
    /** Bytes of a path that fit a socket address on Linux (108) and on BSD (104), without the terminator. */
    static final int MAX_PATH_LENGTH = 103;

    private static final Path SHORT_FOLDER = Path.of("/tmp");
    private static final long CONNECT_POLL_NS = 1_000_000;

    private UnixSockets() {}

    @FunctionalInterface
    private interface Call {
        void run(UnixDomainSocketAddress address) throws IOException;
    }

    static void bind(final ServerSocketChannel channel, final Path socket) throws IOException {
        call(socket, channel::bind);
    }

    /**
     * Returns when the channel is connected. On Windows, the connect of a non-blocking channel may complete or be refused only later.
     *
     * @throws java.net.ConnectException when no process listens
     * @throws SocketTimeoutException when a non-blocking channel is not connected in time
     */
    static void connect(final SocketChannel channel, final Path socket, final Duration timeout) throws IOException {
        call(socket, address -> {
            if (!channel.connect(address)) {
                finishConnect(channel, timeout);
            }
        });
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

    private static void call(final Path socket, final Call call) throws IOException {
        if (lengthOf(socket) <= MAX_PATH_LENGTH) {
            call.run(UnixDomainSocketAddress.of(socket));
            return;
        }
        final Path link = linkTo(socket.toAbsolutePath().getParent());
        try {
            call.run(UnixDomainSocketAddress.of(link.resolve(socket.getFileName())));
        } finally {
            Files.deleteIfExists(link);
            Files.deleteIfExists(link.getParent());
        }
    }

    private static Path linkTo(final Path directory) {
        try {
            final Path folder = Files.createTempDirectory(SHORT_FOLDER, "gossip-link");
            try {
                return Files.createSymbolicLink(folder.resolve("to"), directory);
            } catch (final IOException e) {
                Files.delete(folder);
                throw e;
            }
        } catch (final IOException e) {
            // Unchecked, because callers take an IOException for a sign of whether the agent is alive.
            throw new ControlException(
                    "the path is too long for a socket and cannot be linked from " + SHORT_FOLDER + ", directory='"
                            + directory + "' cause=" + e + "; set XDG_RUNTIME_DIR to a shorter folder, or for the demo"
                            + " set JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=FOLDER",
                    e);
        }
    }
}

package io.gossip.cli.control;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Connects that do not complete at once, as on Windows. Linux and macOS never leave the connect of a Unix domain socket pending. */
@Timeout(60)
class UnixSocketsTest {
    private static final Duration HOUR = Duration.ofHours(1);

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(ints = {1, UnixSockets.MAX_PATH_LENGTH})
    void shouldReturnOnlyWhenAPendingConnectHasCompleted(final int nameLength) throws IOException {
        final Path socket =
                Files.createDirectory(folder.resolve("d".repeat(nameLength))).resolve("s");
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
                SocketChannel channel = new LateChannel(3)) {
            UnixSockets.bind(server, socket);
            UnixSockets.connect(channel, socket, HOUR);
            assertTrue(channel.isConnected());
        }
    }

    @Test
    void shouldReportALateRefusalAsARefusal() throws IOException {
        final Path socket = folder.resolve("s");
        try (ServerSocketChannel dead = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            UnixSockets.bind(dead, socket);
        }
        try (SocketChannel channel = new LateChannel(3)) {
            assertThrows(ConnectException.class, () -> UnixSockets.connect(channel, socket, HOUR));
        }
    }

    @Test
    void shouldTimeOutWhenTheConnectStaysPending() throws IOException {
        try (SocketChannel channel = new LateChannel(Integer.MAX_VALUE)) {
            assertThrows(
                    SocketTimeoutException.class,
                    () -> UnixSockets.connect(channel, folder.resolve("s"), Duration.ofMillis(20)));
        }
    }

    @Test
    void shouldStopWaitingWhenInterrupted() throws IOException {
        try (SocketChannel channel = new LateChannel(Integer.MAX_VALUE)) {
            Thread.currentThread().interrupt();
            assertThrows(InterruptedIOException.class, () -> UnixSockets.connect(channel, folder.resolve("s"), HOUR));
            assertTrue(Thread.interrupted());
        }
    }

    /** Connects a real socket only after {@code finishConnect} has been called a number of times. */
    private static final class LateChannel extends SocketChannel {
        private final SocketChannel real = SocketChannel.open(StandardProtocolFamily.UNIX);
        private SocketAddress remote;
        private int pendingCalls;

        LateChannel(final int pendingCalls) throws IOException {
            super(SelectorProvider.provider());
            this.pendingCalls = pendingCalls;
        }

        @Override
        public boolean connect(final SocketAddress address) {
            remote = address;
            return false;
        }

        @Override
        public boolean finishConnect() throws IOException {
            return pendingCalls-- <= 0 && real.connect(remote);
        }

        @Override
        public boolean isConnected() {
            return real.isConnected();
        }

        @Override
        protected void implCloseSelectableChannel() throws IOException {
            real.close();
        }

        @Override
        public boolean isConnectionPending() {
            throw new UnsupportedOperationException();
        }

        @Override
        public SocketChannel bind(final SocketAddress local) {
            throw new UnsupportedOperationException();
        }

        @Override
        public <T> SocketChannel setOption(final SocketOption<T> name, final T value) {
            throw new UnsupportedOperationException();
        }

        @Override
        public <T> T getOption(final SocketOption<T> name) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Set<SocketOption<?>> supportedOptions() {
            throw new UnsupportedOperationException();
        }

        @Override
        public SocketChannel shutdownInput() {
            throw new UnsupportedOperationException();
        }

        @Override
        public SocketChannel shutdownOutput() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket socket() {
            throw new UnsupportedOperationException();
        }

        @Override
        public SocketAddress getRemoteAddress() {
            throw new UnsupportedOperationException();
        }

        @Override
        public SocketAddress getLocalAddress() {
            throw new UnsupportedOperationException();
        }

        @Override
        public int read(final ByteBuffer target) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long read(final ByteBuffer[] targets, final int offset, final int length) {
            throw new UnsupportedOperationException();
        }

        @Override
        public int write(final ByteBuffer source) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long write(final ByteBuffer[] sources, final int offset, final int length) {
            throw new UnsupportedOperationException();
        }

        @Override
        protected void implConfigureBlocking(final boolean block) {
            throw new UnsupportedOperationException();
        }
    }
}

package io.gossip.cli.control;

import io.gossip.GossipException;
import io.gossip.NodeId;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The agent's end of its control socket. One daemon thread accepts; each connection has a daemon thread of its own, at
 * most {@value #MAX_CONNECTIONS} at once and those beyond are closed at once, carries one request, and ends in bounded
 * time whatever the client does or fails to do. Another daemon thread makes the socket anew when somebody has removed it: the
 * folder of a session goes with the session. Nothing here is called by the node's own thread.
 */
public final class ControlServer implements AutoCloseable {
    static final int MAX_CONNECTIONS = 32;

    private static final long ACCEPT_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** From one look at the socket's file to the next. */
    private static final long LOOK_MS = 5_000;

    private final RunDirectory directory;
    private final Path socket;
    private final NodeId node;
    private final RequestHandler handler;
    private final Duration exchangeTime;
    private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);
    private BoundSocket bound;
    private boolean isClosed;

    private ControlServer(
            final RunDirectory directory,
            final Path socket,
            final BoundSocket bound,
            final NodeId node,
            final RequestHandler handler,
            final Duration exchangeTime) {
        this.directory = directory;
        this.socket = socket;
        this.bound = bound;
        this.node = node;
        this.handler = handler;
        this.exchangeTime = exchangeTime;
    }

    /**
     * Opens the socket and begins to answer.
     *
     * @param directory where the socket is made
     * @param node the agent's id
     * @param handler answers requests
     * @param exchangeTime how long a client may take for its request, and then for the answer
     * @return the server
     * @throws ControlException when an agent of that id has its socket there, or it cannot be made
     */
    public static ControlServer open(
            final RunDirectory directory,
            final NodeId node,
            final RequestHandler handler,
            final Duration exchangeTime) {
        final Path socket = directory.socketOf(node);
        final ControlServer opened =
                new ControlServer(directory, socket, directory.bind(socket, node), node, handler, exchangeTime);
        start("gossip-control", opened::accept);
        start("gossip-control-watch", opened::watch);
        return opened;
    }

    private static void start(final String name, final Runnable task) {
        final Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.start();
    }

    /** @return path of the socket */
    public Path socket() {
        return socket;
    }

    private void accept() {
        BoundSocket present = boundOrNull();
        while (present != null) {
            try {
                serveApart(present.channel().accept());
            } catch (final ClosedChannelException e) {
                // Closed, or another one has taken its place; or an interrupt has closed it, which means nothing here.
                Thread.interrupted();
                renewIfGone();
                LockSupport.parkNanos(ACCEPT_PAUSE_NS);
            } catch (final IOException | OutOfMemoryError e) {
                // Out of descriptors or threads, most likely: a later connection may find some again.
                LockSupport.parkNanos(ACCEPT_PAUSE_NS);
            }
            present = boundOrNull();
        }
    }

    private synchronized BoundSocket boundOrNull() {
        return isClosed ? null : bound;
    }

    private void serveApart(final SocketChannel client) throws IOException {
        if (!connections.tryAcquire()) {
            client.close();
            return;
        }
        try {
            start("gossip-control-client", () -> serve(client));
        } catch (final OutOfMemoryError e) {
            connections.release();
            client.close();
            throw e;
        }
    }

    private synchronized void watch() {
        while (!isClosed) {
            try {
                wait(LOOK_MS);
            } catch (final InterruptedException e) {
                // That means nothing here.
                continue;
            }
            renewIfGone();
        }
    }

    /** Makes the socket anew if it does not listen any more or its file is gone, and its directory if need be. */
    synchronized void renewIfGone() {
        if (!isClosed && !bound.isThere()) {
            try {
                final BoundSocket gone = bound;
                bound = RunDirectory.open(directory.path()).bind(socket, node);
                gone.channel().close();
            } catch (final ControlException | IOException e) {
                // The folder above is gone as well, or another agent of that id is there: perhaps not for ever.
                return;
            }
        }
    }

    private void serve(final SocketChannel client) {
        try (FrameChannel channel = new FrameChannel(client)) {
            channel.within(exchangeTime);
            channel.sendPreamble();
            channel.send(FrameKind.HELLO, new FieldWriter().text(node.value()).int64(FrameChannel.REQUESTS));
            exchange(channel);
        } catch (final IOException e) {
            // The client is gone, or stuck: its own business.
        } finally {
            connections.release();
        }
    }

    private void exchange(final FrameChannel channel) throws IOException {
        final Reply reply = new Reply(channel);
        try {
            channel.receivePreamble();
            final FrameChannel.Received request = channel.receive();
            if (request.kind() != FrameKind.REQUEST) {
                throw new ControlException("a request was expected, kind=" + request.kind());
            }
            channel.within(exchangeTime);
            handler.handle(request.fields(), reply);
            channel.send(FrameKind.END, new FieldWriter());
        } catch (final GossipException e) {
            channel.send(FrameKind.FAILED, new FieldWriter().text(String.valueOf(e.getMessage())));
        } catch (final RuntimeException e) {
            channel.send(FrameKind.FAILED, new FieldWriter().text("internal error in the agent, cause=" + e));
        } finally {
            reply.runAfterwards();
        }
    }

    /** Removes the socket and stops to answer. Idempotent; connections being served are left to end by themselves. */
    @Override
    public synchronized void close() {
        isClosed = true;
        notifyAll();
        directory.release(bound);
    }
}

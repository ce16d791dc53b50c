package io.gossip.memberlist.shell;

import io.gossip.memberlist.swim.Network.AnswerHandler;
import io.gossip.memberlist.swim.SwimNode;
import io.gossip.memberlist.wire.StreamLimits;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Accepts, opens and times out the TCP connections of a member. */
final class Connections {
    private static final int MAX_INCOMING = 128;

    /** The receive budget, in messages of the maximum length. */
    private static final long BUDGET_IN_MESSAGES = 3;

    private static final long INCOMING_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final byte[] NOTHING = {};

    private final Selector selector;
    private final ServerSocketChannel server;
    private final StreamLimits limits;
    private final Set<SwimConnection> open = new LinkedHashSet<>();
    private final ReceiveBudget budget;
    /** The handlers of connections that failed immediately. */
    private final Queue<AnswerHandler> failed = new ArrayDeque<>();

    private int incoming;
    /** The key of the server socket while accepting is paused, or null. */
    private SelectionKey paused;

    Connections(final Selector selector, final ServerSocketChannel server, final StreamLimits limits) {
        this.selector = selector;
        this.server = server;
        this.limits = limits;
        budget = new ReceiveBudget(BUDGET_IN_MESSAGES * limits.maxLength());
    }

    /** Accepts the pending connections of the server socket, whose key is given. */
    void accept(final SelectionKey key, final long nowNs) {
        try {
            for (SocketChannel channel = server.accept(); channel != null; channel = server.accept()) {
                if (incoming >= MAX_INCOMING) {
                    channel.close();
                } else {
                    final SelectionKey accepted = register(channel, SelectionKey.OP_READ);
                    open.add(new SwimConnection(accepted, limits, budget, nowNs + INCOMING_TIMEOUT_NS, NOTHING, null));
                    incoming++;
                }
            }
        } catch (final IOException e) {
            // The usual cause is a lack of file descriptors. Retrying immediately would spin.
            key.interestOps(0);
            paused = key;
        }
    }

    private SelectionKey register(final SocketChannel channel, final int operations) throws IOException {
        channel.configureBlocking(false);
        return channel.register(selector, operations);
    }

    /** Opens a connection. The handler is always called later, even after an immediate failure. */
    void dial(final SocketAddress to, final byte[] request, final long deadlineNs, final AnswerHandler handler) {
        try {
            tryDial(to, request, deadlineNs, handler);
        } catch (final IOException | UnresolvedAddressException | UnsupportedAddressTypeException e) {
            failed.add(handler);
        }
    }

    private void tryDial(
            final SocketAddress to, final byte[] request, final long deadlineNs, final AnswerHandler handler)
            throws IOException {
        final SocketChannel channel = SocketChannel.open();
        try {
            final SelectionKey key = register(channel, SelectionKey.OP_CONNECT);
            if (channel.connect(to)) {
                key.interestOps(SelectionKey.OP_WRITE);
            }
            open.add(new SwimConnection(key, limits, budget, deadlineNs, request, handler));
        } catch (final IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    void work(final SelectionKey key, final SwimNode node, final long nowNs) {
        final SwimConnection connection = (SwimConnection) key.attachment();
        if (connection.work(node, nowNs)) {
            close(connection);
        }
    }

    private void close(final SwimConnection connection) {
        open.remove(connection);
        incoming -= connection.isIncoming() ? 1 : 0;
        connection.close();
    }

    long deadlineNs() {
        return !failed.isEmpty()
                ? 0
                : open.stream().mapToLong(SwimConnection::deadlineNs).min().orElse(Long.MAX_VALUE);
    }

    /** Closes connections that have timed out, and resumes accepting. */
    void expire(final long nowNs) {
        if (paused != null) {
            paused.interestOps(SelectionKey.OP_ACCEPT);
            paused = null;
        }
        end(nowNs, connection -> connection.deadlineNs() <= nowNs);
    }

    /** Closes all connections and notifies their handlers. */
    void close(final long nowNs) {
        end(nowNs, connection -> true);
    }

    private void end(final long nowNs, final Predicate<SwimConnection> isOver) {
        for (AnswerHandler handler = failed.poll(); handler != null; handler = failed.poll()) {
            handler.onAnswer(NOTHING, 0, nowNs);
        }
        for (final SwimConnection connection : List.copyOf(open)) {
            if (isOver.test(connection)) {
                close(connection);
                connection.end(nowNs);
            }
        }
    }
}

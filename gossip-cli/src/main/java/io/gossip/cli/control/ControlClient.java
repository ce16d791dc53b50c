package io.gossip.cli.control;

import io.gossip.NodeId;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** The command's end of a control socket: one connection, one request. One thread. */
public final class ControlClient implements AutoCloseable {
    private final Path socket;
    private final FrameChannel channel;
    private final NodeId node;
    private final int requests;

    private ControlClient(final Path socket, final FrameChannel channel, final FieldReader hello) {
        this.socket = socket;
        this.channel = channel;
        this.node = NodeId.of(hello.text());
        this.requests = hello.hasMore() ? hello.count() : 0;
    }

    /**
     * Connects and hears who is there.
     *
     * @param socket where
     * @param time longest wait
     * @return the connection
     * @throws ConnectException when nobody listens there
     * @throws ControlException when who listens does not answer in time or as an agent does
     */
    public static ControlClient connect(final Path socket, final Duration time) throws ConnectException {
        FrameChannel opened = null;
        try {
            opened = new FrameChannel(open(socket, time));
            opened.within(time);
            opened.receivePreamble();
            final FrameChannel.Received hello = opened.receive();
            if (hello.kind() != FrameKind.HELLO) {
                throw new ControlException("a greeting was expected, socket='" + socket + "'");
            }
            return new ControlClient(socket, opened, hello.fields());
        } catch (final ConnectException e) {
            throw e;
        } catch (final IOException e) {
            closeAfterFailure(opened, e);
            throw failed(socket, e);
        } catch (final RuntimeException e) {
            closeAfterFailure(opened, e);
            throw e;
        }
    }

    private static SocketChannel open(final Path socket, final Duration time) throws IOException {
        final SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            channel.configureBlocking(false);
            UnixSockets.connect(channel, socket, time);
            return channel;
        } catch (final IOException | ControlException e) {
            channel.close();
            throw e;
        }
    }

    private static void closeAfterFailure(final FrameChannel channel, final Exception failure) {
        if (channel != null) {
            try {
                channel.close();
            } catch (final IOException e) {
                failure.addSuppressed(e);
            }
        }
    }

    /** @return who listens */
    public NodeId node() {
        return node;
    }

    /** @return what it can be asked: 0 in the first release, one more in each that knows other requests */
    public int requests() {
        return requests;
    }

    /**
     * Asks, and waits for the whole answer.
     *
     * @param request the verb and its arguments
     * @param row makes something of each row
     * @param time longest wait
     * @param <T> what is made of a row
     * @return the rows in order
     * @throws ControlException when the agent could not do it, or does not answer in time
     */
    public <T> List<T> ask(final FieldWriter request, final Function<FieldReader, T> row, final Duration time) {
        final List<T> rows = new ArrayList<>();
        exchange(request, time, fields -> rows.add(row.apply(fields)));
        return rows;
    }

    /**
     * Asks for what goes on, and takes the rows as they come.
     *
     * @param request the verb and its arguments
     * @param wantsMore is given each row, and answers whether it wants another
     * @param pause longest wait for the next one
     * @throws ControlException when the agent could not do it, has ended, or is silent for longer
     */
    public void follow(final FieldWriter request, final Predicate<FieldReader> wantsMore, final Duration pause) {
        exchange(request, pause, fields -> {
            final boolean isWanted = wantsMore.test(fields);
            channel.within(pause);
            return isWanted;
        });
    }

    /** Until the agent has told all, or no more rows are wanted. */
    private void exchange(final FieldWriter request, final Duration time, final Predicate<FieldReader> wantsMore) {
        try {
            channel.within(time);
            channel.sendPreamble();
            channel.send(FrameKind.REQUEST, request);
            boolean isWanted = true;
            while (isWanted) {
                isWanted = receive(wantsMore);
            }
        } catch (final IOException e) {
            throw failed(socket, e);
        }
    }

    private boolean receive(final Predicate<FieldReader> wantsMore) throws IOException {
        final FrameChannel.Received frame = channel.receive();
        return switch (frame.kind()) {
            case ROW -> wantsMore.test(frame.fields());
            case END -> false;
            case FAILED -> throw new ControlException(frame.fields().text());
            default -> throw new ControlException("an answer was expected, kind=" + frame.kind());
        };
    }

    private static ControlException failed(final Path socket, final IOException cause) {
        if (cause instanceof SocketTimeoutException) {
            return new ControlException("the agent does not answer, socket='" + socket + "'", cause);
        }
        if (cause instanceof EOFException) {
            return new ControlException("the agent ended or is busy, socket='" + socket + "'", cause);
        }
        return new ControlException("cannot talk to the agent, socket='" + socket + "' cause=" + cause, cause);
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (final IOException e) {
            throw failed(socket, e);
        }
    }
}

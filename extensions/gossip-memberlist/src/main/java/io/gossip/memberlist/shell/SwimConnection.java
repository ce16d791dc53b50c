package io.gossip.memberlist.shell;

import io.gossip.memberlist.swim.Network.AnswerHandler;
import io.gossip.memberlist.swim.SwimNode;
import io.gossip.memberlist.wire.StreamLimits;
import io.gossip.memberlist.wire.StreamScanner;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.Arrays;

/** A TCP connection between two memberlist members, which carries a request and at most one response. */
final class SwimConnection {
    private static final byte[] NOTHING = {};
    private static final int FIRST_LENGTH = 2_048;

    private final SocketChannel channel;
    private final SelectionKey key;
    private final StreamScanner scanner;
    private final ReceiveBudget budget;
    private final long deadlineNs;
    /** The response handler of an outgoing connection, or null for an incoming one. */
    private final AnswerHandler handler;

    /** Growth beyond the initial length is charged to the budget. */
    private byte[] received = new byte[FIRST_LENGTH];

    private int length;
    private ByteBuffer unsent;

    /** Creates a connection and attaches it to the channel's selection key. */
    SwimConnection(
            final SelectionKey key,
            final StreamLimits limits,
            final ReceiveBudget budget,
            final long deadlineNs,
            final byte[] request,
            final AnswerHandler handler) {
        this.key = key;
        this.channel = (SocketChannel) key.channel();
        this.budget = budget;
        this.scanner = new StreamScanner(limits);
        this.deadlineNs = deadlineNs;
        this.unsent = ByteBuffer.wrap(request);
        this.handler = handler;
        key.attach(this);
    }

    long deadlineNs() {
        return deadlineNs;
    }

    boolean isIncoming() {
        return handler == null;
    }

    /** Performs the I/O that is possible without blocking, and returns whether the exchange is finished. */
    boolean work(final SwimNode node, final long nowNs) {
        try {
            if (key.isConnectable() && !channel.finishConnect()) {
                return false;
            }
            if (unsent.hasRemaining()) {
                channel.write(unsent);
                if (unsent.hasRemaining()) {
                    key.interestOps(SelectionKey.OP_WRITE);
                    return false;
                }
                key.interestOps(SelectionKey.OP_READ);
                return isIncoming();
            }
            return read() && (isIncoming() ? isAnswered(node, nowNs) : end(nowNs));
        } catch (final IOException e) {
            return isIncoming() || end(nowNs);
        }
    }

    /** Reads the available bytes, and returns whether the message is complete or can no longer be completed. */
    private boolean read() throws IOException {
        while (true) {
            if (length == received.length) {
                if (!budget.take(length)) {
                    length = 0;
                    return true;
                }
                received = Arrays.copyOf(received, 2 * length);
            }
            final int count = channel.read(ByteBuffer.wrap(received, length, received.length - length));
            length += Math.max(0, count);
            final int whole = scanner.scan(received, length);
            if (whole != StreamScanner.INCOMPLETE || count < 0) {
                length = Math.max(0, whole);
                return true;
            }
            if (count == 0) {
                return false;
            }
        }
    }

    private boolean isAnswered(final SwimNode node, final long nowNs) throws IOException {
        unsent = ByteBuffer.wrap(length == 0 ? NOTHING : node.onRequest(received, length, nowNs));
        channel.write(unsent);
        key.interestOps(SelectionKey.OP_WRITE);
        return !unsent.hasRemaining();
    }

    /** Closes the channel and releases its budget. */
    void close() {
        budget.giveBack(received.length - FIRST_LENGTH);
        try {
            channel.close();
        } catch (final IOException e) {
            key.cancel();
        }
    }

    /** Passes the received bytes to the handler, if there is one. Always returns true. */
    boolean end(final long nowNs) {
        if (handler != null) {
            handler.onAnswer(received, length, nowNs);
        }
        return true;
    }
}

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

/** One connection, which carries a request and at most one answer. */
final class SwimConnection {
    private static final byte[] NOTHING = {};
    private static final int FIRST_LENGTH = 2_048;

    private final SocketChannel channel;
    private final SelectionKey key;
    private final StreamScanner scanner;
    private final ReceiveBudget budget;
    private final long deadlineNs;
    /** Of the side that dialled; null on the other. */
    private final AnswerHandler asker;

    /** What is above its first length is taken from the budget. */
    private byte[] received = new byte[FIRST_LENGTH];

    private int length;
    private ByteBuffer unsent;

    /** @param key of the channel, for which this is attached to it */
    SwimConnection(
            final SelectionKey key,
            final StreamLimits limits,
            final ReceiveBudget budget,
            final long deadlineNs,
            final byte[] request,
            final AnswerHandler asker) {
        this.key = key;
        this.channel = (SocketChannel) key.channel();
        this.budget = budget;
        this.scanner = new StreamScanner(limits);
        this.deadlineNs = deadlineNs;
        this.unsent = ByteBuffer.wrap(request);
        this.asker = asker;
        key.attach(this);
    }

    long deadlineNs() {
        return deadlineNs;
    }

    boolean isIncoming() {
        return asker == null;
    }

    /**
     * Goes on as far as it can without waiting.
     *
     * @return whether it is over
     */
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

    /** @return whether a message is whole, or never will be */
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

    /** Closes it, whatever its state. */
    void close() {
        budget.giveBack(received.length - FIRST_LENGTH);
        try {
            channel.close();
        } catch (final IOException e) {
            key.cancel();
        }
    }

    /**
     * Tells the asker what has come, if anything.
     *
     * @return true
     */
    boolean end(final long nowNs) {
        if (asker != null) {
            asker.onAnswer(received, length, nowNs);
        }
        return true;
    }
}

package io.gossip.core.messenger.unicast;

import io.gossip.LifecycleException;
import io.gossip.MessageLimits;
import io.gossip.core.wire.Letter;
import io.gossip.core.wire.LetterKind;
import java.util.ArrayDeque;
import java.util.Queue;

/** Passes commands from application threads to the protocol thread. It is open only while the protocol runs. Thread-safe. */
final class CommandQueue {
    private final Runnable wake;
    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private volatile boolean isEmpty = true;
    private long bytes;
    /** Why the queue is closed, or null while it is open. */
    private String closedCause;

    /** An action for the protocol thread. */
    interface Command {
        void run(UnicastProtocol protocol, long nowNs);

        /** Called if the command is discarded or has thrown. */
        default void end(final String cause) {}
    }

    /** A command and the bytes that it counts against the limit. */
    private record Waiting(Command command, int length) {}

    /** Creates a queue that is closed for the given cause, and calls {@code wake} after each command that it accepts. */
    CommandQueue(final Runnable wake, final String cause) {
        this.wake = wake;
        this.closedCause = cause;
    }

    /**
     * Queues a command.
     *
     * @throws LifecycleException if the queue is closed
     */
    void put(final Command command, final int length) {
        final String cause = putOrGetCause(command, length);
        if (cause != null) {
            throw new LifecycleException(cause);
        }
    }

    /** Queues a command and returns null, or returns why the queue is closed. */
    String putOrGetCause(final Command command, final int length) {
        synchronized (waiting) {
            if (closedCause != null) {
                return closedCause;
            }
            waiting.add(new Waiting(command, length));
            bytes += length;
            isEmpty = false;
        }
        wake.run();
        return null;
    }

    /** Cancels the queries of a listener. If the queue is closed, they have been aborted already. */
    void cancel(final ResponseListener listener) {
        putOrGetCause((protocol, nowNs) -> protocol.client.cancel(listener), 0);
    }

    /** Sends a response. If the queue is closed, the requester learns that this node has stopped. */
    void reply(final InboundQuery query, final LetterKind kind, final int reason, final byte[] value) {
        final Letter reply = query.letter.reply(kind, reason, value);
        putOrGetCause((protocol, nowNs) -> protocol.serverOf(query.letter).finish(query, reply, nowNs), 0);
    }

    boolean isEmpty() {
        return isEmpty;
    }

    /** Returns whether a direct message fits into the queue. */
    boolean hasRoom(final MessageLimits limits) {
        synchronized (waiting) {
            return waiting.size() < limits.queueLength() && bytes < limits.queueBytes();
        }
    }

    /** Returns the next command, or null. */
    Command poll() {
        synchronized (waiting) {
            final Waiting next = waiting.poll();
            isEmpty = waiting.isEmpty();
            if (next == null) {
                return null;
            }
            bytes -= next.length();
            return next.command();
        }
    }

    void open() {
        synchronized (waiting) {
            closedCause = null;
        }
    }

    /** Refuses further commands, and ends the queued ones. */
    void close(final String cause) {
        synchronized (waiting) {
            closedCause = cause;
        }
        for (Command left = poll(); left != null; left = poll()) {
            left.end(cause);
        }
    }
}

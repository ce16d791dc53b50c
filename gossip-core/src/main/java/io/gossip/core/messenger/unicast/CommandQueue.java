package io.gossip.core.messenger.unicast;

import io.gossip.LifecycleException;
import io.gossip.MessageLimits;
import io.gossip.core.wire.Letter;
import io.gossip.core.wire.LetterKind;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Passes commands from application threads to the protocol thread. It is open only while the protocol runs. Thread-safe and lock-free. */
final class CommandQueue {
    private final Runnable wake;
    private final Queue<Waiting> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger count = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();

    /** Why the queue is closed, or null while it is open. */
    private volatile String closedCause;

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
        final String before = closedCause;
        if (before != null) {
            return before;
        }
        final Waiting entry = new Waiting(command, length);
        count(entry, 1);
        try {
            waiting.add(entry);
        } catch (final OutOfMemoryError e) {
            count(entry, -1);
            throw e;
        }
        // Either a concurrent close finds the command, or this thread finds the queue closed.
        final String after = closedCause;
        if (after != null && waiting.remove(entry)) {
            count(entry, -1);
            return after;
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
        putOrGetCause((protocol, nowNs) -> query.server.finish(query, reply, nowNs), 0);
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Returns the number of commands, including those that are just being added. */
    int size() {
        return count.get();
    }

    /** Returns whether a direct message fits into the queue. */
    boolean hasRoom(final MessageLimits limits) {
        return count.get() < limits.queueLength() && bytes.get() < limits.queueBytes();
    }

    /** Returns the next command, or null. */
    Command poll() {
        final Waiting next = waiting.poll();
        if (next == null) {
            return null;
        }
        count(next, -1);
        return next.command();
    }

    private void count(final Waiting entry, final int sign) {
        count.addAndGet(sign);
        bytes.addAndGet((long) sign * entry.length());
    }

    void open() {
        closedCause = null;
    }

    /** Refuses further commands, and ends the queued ones. */
    void close(final String cause) {
        closedCause = cause;
        for (Command left = poll(); left != null; left = poll()) {
            left.end(cause);
        }
    }
}

package io.gossip.core.messenger;

import io.gossip.LifecycleException;
import io.gossip.MessageLimits;
import io.gossip.core.wire.Letter;
import io.gossip.core.wire.LetterKind;
import java.util.ArrayDeque;
import java.util.Queue;

/** What other threads want done on the protocol thread, while there is one that does it. Any thread. */
final class CommandQueue {
    private final Runnable wake;
    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private volatile boolean isEmpty = true;
    private long bytes;
    /** Null while it is open. */
    private String closedCause;

    interface Command {
        void run(UnicastProtocol protocol, long nowNs);

        default void end(final String cause) {}
    }

    /** An errand, and the bytes that it takes until it is done. */
    private record Waiting(Command command, int length) {}

    /**
     * @param wake called after each errand
     * @param cause why it is shut at first
     */
    CommandQueue(final Runnable wake, final String cause) {
        this.wake = wake;
        this.closedCause = cause;
    }

    /** @throws LifecycleException when nobody does it */
    void put(final Command command, final int length) {
        final String cause = putOrGetCause(command, length);
        if (cause != null) {
            throw new LifecycleException(cause);
        }
    }

    /** @return null, or why nobody does it */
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

    void cancel(final ResponseListener listener) {
        putOrGetCause((protocol, nowNs) -> protocol.client.cancel(listener), 0);
    }

    void reply(final InboundQuery query, final LetterKind kind, final int reason, final byte[] value) {
        final Letter reply = query.letter.reply(kind, reason, value);
        putOrGetCause((protocol, nowNs) -> protocol.server.finish(query, reply, nowNs), 0);
    }

    boolean isEmpty() {
        return isEmpty;
    }

    /** @return whether there is room for an errand that nobody waits for */
    boolean hasRoom(final MessageLimits limits) {
        synchronized (waiting) {
            return waiting.size() < limits.queueLength() && bytes < limits.queueBytes();
        }
    }

    /** @return the next, or null */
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

    /** Ends what waits. */
    void close(final String cause) {
        synchronized (waiting) {
            closedCause = cause;
        }
        for (Command left = poll(); left != null; left = poll()) {
            left.end(cause);
        }
    }
}

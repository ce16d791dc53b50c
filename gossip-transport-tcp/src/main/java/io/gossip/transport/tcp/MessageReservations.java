package io.gossip.transport.tcp;

import java.util.ArrayDeque;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Shares {@code memoryLength} among the long messages that are being received. A message is read only after its whole length has been
 * reserved, so partly received messages never wait for each other. A reservation allocates nothing. Not thread-safe.
 *
 * <ol>
 *   <li>Only unknown peers are evicted. A connection that states a member's address waits in a queue, because it may be the member's own.
 *   <li>Half of the memory is kept for the oldest of those connections, so that no flood of new ones delays them.
 * </ol>
 */
final class MessageReservations {
    private final long halfLength;
    private final long oldestCount;
    private final Set<AcceptedConnection> connections;
    private final LongSupplier clock;
    private final ArrayDeque<AcceptedConnection> paused = new ArrayDeque<>();
    private long reservedLength;

    /** The connections are a live view of those of the reliable lane, oldest first. */
    MessageReservations(final TcpOptions options, final Set<AcceptedConnection> connections, final LongSupplier clock) {
        // A buffer can be twice as long as its message.
        this.halfLength = options.memoryLength() / 2 / 2;
        this.oldestCount = halfLength / options.maxReliableLength();
        this.connections = connections;
        this.clock = clock;
    }

    /** Reserves memory for a message, if necessary by evicting unknown peers, and returns whether there was enough. */
    boolean tryReserve(final AcceptedConnection connection, final int length) {
        while (!hasRoom(connection, length)) {
            if (!tryEvictUnknown()) {
                return false;
            }
        }
        reservedLength += length;
        return true;
    }

    private boolean hasRoom(final AcceptedConnection connection, final int length) {
        final long total = reservedLength + length;
        return (total <= halfLength && paused.isEmpty()) || (total <= 2 * halfLength && isAmongOldest(connection));
    }

    private boolean isAmongOldest(final AcceptedConnection connection) {
        return connections.stream()
                .filter(AcceptedConnection::statesMember)
                .limit(oldestCount)
                .anyMatch(connection::equals);
    }

    private boolean tryEvictUnknown() {
        for (final AcceptedConnection other : connections) {
            if (other.claimedLength() > 0 && !other.statesMember()) {
                other.evict();
                return true;
            }
        }
        return false;
    }

    /** Queues a connection, which is resumed when its claim has been reserved. */
    void enqueue(final AcceptedConnection connection) {
        paused.add(connection);
    }

    /** Ends a connection's reservation or its wait, and resumes the connections for which there is room now. */
    void release(final AcceptedConnection connection, final int length) {
        if (!paused.remove(connection)) {
            reservedLength -= length;
        }
        while (!paused.isEmpty() && reservedLength + paused.peek().claimedLength() <= halfLength) {
            final AcceptedConnection next = paused.remove();
            reservedLength += next.claimedLength();
            next.resume(clock.getAsLong());
        }
    }
}

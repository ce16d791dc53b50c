package io.gossip.duties;

import io.gossip.NodeId;
import java.time.Duration;
import java.util.Optional;

/**
 * A snapshot of the reservation that blocks a lock's name, because the lock is {@linkplain DistributedLock#reserved reserved} or within its
 * {@linkplain DistributedLock#atLeast minimum hold time}. Immutable.
 */
public final class LockReservation {
    private final String name;
    private final long fencingToken;
    private final Duration remaining;
    private final Optional<NodeId> holder;

    LockReservation(
            final String name, final long fencingToken, final Duration remaining, final Optional<NodeId> holder) {
        this.name = name;
        this.fencingToken = fencingToken;
        this.remaining = remaining;
        this.holder = holder;
    }

    /** {@return the name of the lock, without the application's prefix} */
    public String name() {
        return name;
    }

    /** {@return the fencing token of the lock that made the reservation} */
    public long fencingToken() {
        return fencingToken;
    }

    /** {@return how long the name stays blocked unless it is released} */
    public Duration remaining() {
        return remaining;
    }

    /**
     * Returns the member that lists the lock as held. That member may be down.
     *
     * @return empty if the holder has released the lock, has restarted or been forgotten, or held it for less than a second
     */
    public Optional<NodeId> holder() {
        return holder;
    }

    @Override
    public String toString() {
        return "name=" + name + " token=" + fencingToken + " remaining=" + remaining + " holder="
                + holder.map(NodeId::value).orElse("unknown");
    }
}

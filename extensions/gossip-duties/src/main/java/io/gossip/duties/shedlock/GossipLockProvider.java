package io.gossip.duties.shedlock;

import io.gossip.duties.Duties;
import io.gossip.duties.DutyLock;
import io.gossip.spi.Arguments;
import java.time.Duration;
import java.util.Optional;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;

/**
 * Locks of scheduled jobs, confirmed by the cluster itself: no table, no Redis. {@code lockAtLeastFor} holds whatever becomes of the process;
 * {@code lockAtMostFor} ends a lock of a process that goes on. One that dies has it for the duty time.
 */
@SuppressWarnings("exports") // Applications that have no ShedLock compile without it, too.
public final class GossipLockProvider implements LockProvider {
    private final Duties duties;

    /**
     * @param duties of this node
     * @throws io.gossip.InvalidValueException when they are null
     */
    public GossipLockProvider(final Duties duties) {
        this.duties = Arguments.notNull(duties, "duties");
    }

    /** @return the lock; empty when somebody has it or had it of late, or no majority of voters answers */
    @Override
    public Optional<SimpleLock> lock(final LockConfiguration configuration) {
        final Duration atLeast = configuration.getLockAtLeastFor();
        final Optional<DutyLock> taken =
                duties.tryTake(configuration.getName(), configuration.getLockAtMostFor(), atLeast);
        return taken.map(Unlock::new);
    }

    /** A lock as ShedLock knows it. */
    private record Unlock(DutyLock lock) implements SimpleLock {
        @Override
        public void unlock() {
            lock.close();
        }
    }
}

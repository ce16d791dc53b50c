package io.gossip.duties;

import io.gossip.LifecycleException;
import io.gossip.spi.ModuleNode;
import java.time.Duration;

/** What a {@link Duties} instance shares with its views for applications, its locks and its elections. */
record DutyContext(
        ModuleNode node, DutyAgent agent, WaitStrategy waitStrategy, Duration leaseTime, HolderCache holders) {
    /** The longest time that any argument may specify. */
    static final Duration LONGEST = Duration.ofDays(365);

    private static final Duration GRACE = Duration.ofSeconds(2);

    /** Returns how long a caller waits for an operation that ends by itself after about one lease time. */
    Duration operationTimeout() {
        return leaseTime.multipliedBy(2).plus(GRACE);
    }

    /** Refuses observers, whose leases other members could not see. */
    void requireMember() {
        if (node.isOnlooker()) {
            throw new LifecycleException("an onlooker cannot hold leases: use a regular member, nodeId="
                    + node.store().nodeId());
        }
    }

    /** Runs a callback of the application on another thread, and logs what it throws. */
    void callAsync(final String name, final Runnable callback) {
        node.runAside(() -> call(name, callback));
    }

    /** Runs a callback of the application on this thread, and logs what it throws. */
    void call(final String name, final Runnable callback) {
        try {
            callback.run();
        } catch (final Throwable e) {
            agent.log.onCallbackFailure(name, e);
        }
    }
}

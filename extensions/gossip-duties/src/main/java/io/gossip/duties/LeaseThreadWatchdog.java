package io.gossip.duties;

import io.gossip.GossipException;
import io.gossip.GossipStore;
import io.gossip.NodeHealth.Problem;
import io.gossip.StoreKey;
import io.gossip.spi.duty.DutyRecord;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Reports a lease thread that the application has blocked for longer than a lease time, and tells the other members that its leases have
 * expired. Its shards stay listed, so that they do not move: their {@code end} has not been called, and the work may still be running.
 */
final class LeaseThreadWatchdog implements BooleanSupplier {
    /** The leases in the member's record have expired if their tokens are not above this one. */
    static final StoreKey<Long> EXPIRED_TOKEN = StoreKey.int64("gossip.duties.expired");

    private static final String SOURCE = DutyAgent.SOURCE + ".thread";
    private static final Problem BLOCKED = new Problem(
            DutyProblems.DUTY_BLOCKS,
            "the thread that renews this member's leases is blocked, so they have expired and its shards have no holder",
            "do not block in an action that depends on acquireAsync or takeLater; use thenAcceptAsync with an executor");

    private final ThreadedModuleNode node;
    private final long leaseMs;
    private long task;
    /** Counts checks instead of reading a clock, so that a pause of the whole process is not mistaken for a blocked thread. */
    private long blockedSeconds;

    private boolean isReported;

    LeaseThreadWatchdog(final ThreadedModuleNode node, final Duration leaseTime) {
        this.node = node;
        this.leaseMs = leaseTime.toMillis();
    }

    /** Performs one check, see {@link io.gossip.spi.ModuleThreads#checkEverySecond}. */
    @Override
    public boolean getAsBoolean() {
        final boolean hasEnded = node.hasEnded();
        final long running = node.runningTask();
        blockedSeconds = running != 0 && running == task ? blockedSeconds + 1 : 0;
        task = running;
        final boolean isBlocked = TimeUnit.SECONDS.toMillis(blockedSeconds) >= leaseMs;
        if (isBlocked != isReported) {
            isReported = isBlocked;
            node.reportProblems(SOURCE, isBlocked ? List.of(BLOCKED) : List.of());
            publish(isBlocked);
        }
        return !hasEnded;
    }

    private void publish(final boolean isBlocked) {
        final GossipStore store = node.store();
        try {
            if (isBlocked) {
                store.value(store.nodeId(), DutyRecord.KEY).orElse(DutyRecord.NONE).held().values().stream()
                        .map(DutyRecord.Held::term)
                        .max(Long::compare)
                        .ifPresent(token -> store.updateSelf(EXPIRED_TOKEN, token));
            } else {
                store.removeSelf(EXPIRED_TOKEN);
            }
        } catch (final GossipException e) {
            // The record is full or the node is closing. This member still reports the problem.
        }
    }
}

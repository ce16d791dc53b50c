package io.gossip.duties;

import io.gossip.NodeId;
import io.gossip.duties.vote.Lease;
import io.gossip.duties.vote.LockLease;
import io.gossip.spi.ModuleNode;
import io.gossip.spi.PlainText;
import io.gossip.spi.duty.DutyPart;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Logs the events of leases. Lines are written on another thread, so that a slow logger cannot delay a renewal. Each kind of line is limited
 * per minute, and {@code again} counts the lines that were left out. Thread-safe.
 */
final class DutyLog {
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int EVENTS_PER_MINUTE = 20;
    /** Beyond this many duties with failures, further ones share one limit. */
    private static final int MAX_KINDS = 64;

    private final ModuleNode node;
    private final Map<String, Budget> budgets = new HashMap<>();

    private static final class Budget {
        private long startNs;
        private int written;
        private int omitted;
    }

    DutyLog(final ModuleNode node) {
        this.node = node;
    }

    void onLeadershipAcquired(final Lease lease) {
        event(Level.INFO, "leadership acquired", lease, "");
    }

    void onLeadershipEnded(final Lease lease, final boolean isLost) {
        if (isLost) {
            event(Level.WARNING, "leadership lost", lease, "a majority of the voters did not renew the lease in time");
        } else {
            event(Level.INFO, "leadership released", lease, "");
        }
    }

    void onLockLost(final Lease lock, final LockLease.Loss loss) {
        event(
                Level.WARNING,
                "lock lost",
                lock,
                switch (loss) {
                    case EXPIRED -> "it was not released within its maximum hold time";
                    case NOT_RENEWED -> "a majority of the voters did not renew the lease in time";
                    case SUPERSEDED -> "its reservation was released by force, or the voters lost it in a restart";
                    case CLOSED -> "it was still held when the duties were closed";
                });
    }

    void onLockLapsed(final Lease lock) {
        event(Level.WARNING, "lock not renewed", lock, "the name stays reserved for this member, which keeps trying");
    }

    void onUnlockFailed(final LockLease lock) {
        final String reason = "no majority of the voters confirmed the release; "
                + (lock.isReserved()
                        ? "if this node stops before they do, the name stays reserved until it expires or is released by force"
                        : "the lock expires within a duty time");
        event(Level.WARNING, "unlock failed", lock, reason);
    }

    void onShutdownDelayed(final Lease lock, final long limitNs) {
        event(
                Level.WARNING,
                "shutdown waits for lock",
                lock,
                "it is still held, which delays the hand-over by up to " + TimeUnit.NANOSECONDS.toMillis(limitNs)
                        + " ms; release it first");
    }

    void onForcedRelease(final DutyPart name, final long token) {
        write(Level.WARNING, "reservation released by force", "", EVENTS_PER_MINUTE, fields(name, token), "", null);
    }

    void onCallbackFailure(final String name, final Throwable failure) {
        write(Level.WARNING, "duty failed", name, 1, " duty=" + quoted(name), "", failure);
    }

    void onRecordRefused(final Throwable failure) {
        write(
                Level.WARNING,
                "duty record incomplete",
                "",
                1,
                "",
                "other members cannot see all leases of this one, cause=" + failure.getMessage(),
                null);
    }

    void onConflictingVoters(final List<NodeId> voters, final List<NodeId> rivals) {
        write(
                Level.WARNING,
                "voters differ",
                "",
                1,
                " voters=" + voters + " rival=" + rivals.get(0) + " rivals=" + rivals.size(),
                "this voter may vote, but other running voters have a list that differs by more than one name, which can block it"
                        + " after an outage; configure the same voters everywhere, and separate applications with Duties.application",
                null);
    }

    void onCycleFailure(final Throwable failure) {
        write(Level.WARNING, "lease cycle failed", "", 1, "", "it will be repeated", failure);
    }

    private void event(final Level level, final String words, final Lease lease, final String reason) {
        write(level, words, "", EVENTS_PER_MINUTE, fields(lease.part(), lease.token()), reason, null);
    }

    private static String fields(final DutyPart name, final long token) {
        return " name=" + quoted(name.duty()) + " token=" + token;
    }

    private static String quoted(final String name) {
        return '\'' + PlainText.of(name).replace("'", "\\u0027") + '\'';
    }

    private void write(
            final Level level,
            final String words,
            final String subject,
            final int perMinute,
            final String fields,
            final String reason,
            final @Nullable Throwable failure) {
        final int omitted = admit(words, subject, perMinute);
        if (omitted < 0) {
            return;
        }
        final String cluster = node.store().metaInfo().clusterId();
        final String line = words + ", node=" + node.store().nodeId() + fields
                + (omitted == 0 ? "" : " again=" + omitted) + (reason.isEmpty() ? "" : ": " + reason)
                + (cluster.equals("default") ? "" : " cluster=" + PlainText.of(cluster));
        if (level == Level.WARNING && isJvmShuttingDown()) {
            // Logging frameworks close their handlers in shutdown hooks, and the JVM does not wait for another thread.
            System.err.println(level + ": " + line);
        }
        node.runAside(() -> System.getLogger("io.gossip.duties").log(level, line, failure));
    }

    private static boolean isJvmShuttingDown() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (final IllegalStateException e) {
            return true;
        }
    }

    /** Returns the number of lines left out since the last one, or -1 if this one is left out too. */
    private synchronized int admit(final String words, final String subject, final int perMinute) {
        final String own = words + ' ' + subject;
        final Budget budget = budgets.computeIfAbsent(
                budgets.size() < MAX_KINDS || budgets.containsKey(own) ? own : words, any -> new Budget());
        final long nowNs = node.nanoTime();
        if (budget.written == 0 || nowNs - budget.startNs >= MINUTE_NS) {
            budget.startNs = nowNs;
            budget.written = 0;
        }
        if (budget.written == perMinute) {
            budget.omitted++;
            return -1;
        }
        budget.written++;
        final int omitted = budget.omitted;
        budget.omitted = 0;
        return omitted;
    }
}

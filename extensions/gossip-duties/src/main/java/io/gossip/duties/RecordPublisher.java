package io.gossip.duties;

import io.gossip.GossipException;
import io.gossip.LifecycleException;
import io.gossip.LimitExceededException;
import io.gossip.spi.ModuleNode;
import io.gossip.spi.duty.DutyRecord;
import java.time.Duration;
import java.util.Optional;

/** Writes this member's {@link DutyRecord}, and tells its voter when the record is durable. Thread-safe. */
final class RecordPublisher {
    private static final Duration DISK_RETRY = Duration.ofSeconds(1);

    private final ModuleNode node;
    private final Optional<VoterAgent> voter;
    private final DutyLog log;
    private DutyRecord holderFields = DutyRecord.NONE;
    private DutyRecord attempted = DutyRecord.NONE;
    private long writeCount;
    private boolean hasFailed;

    RecordPublisher(final ModuleNode node, final Optional<VoterAgent> voter, final DutyLog log) {
        this.node = node;
        this.voter = voter;
        this.log = log;
    }

    /** Writes the record with new fields of the holder, unless it is unchanged. */
    synchronized void publish(final DutyRecord fields) {
        holderFields = fields;
        final DutyRecord record = current();
        if (!record.equals(attempted)) {
            write(record, () -> {});
        }
    }

    /** Writes the record with the current fields of the voter. */
    void republish() {
        republish(() -> {});
    }

    /** Does the same, and runs the action once the record is durable or the first attempt has failed. */
    synchronized void republish(final Runnable action) {
        write(current(), action);
    }

    /** Writes the record if the last attempt failed. */
    synchronized void retry() {
        if (hasFailed) {
            republish();
        }
    }

    private DutyRecord current() {
        return voter.isPresent() ? voter.get().addTo(holderFields) : holderFields;
    }

    private void write(final DutyRecord record, final Runnable action) {
        attempted = record;
        // Stays set if the write throws.
        hasFailed = true;
        hasFailed = !tryWriteWhatFits(record);
        if (!hasFailed && voter.isPresent()) {
            awaitDisk(voter.get(), record, ++writeCount, action);
        } else {
            action.run();
        }
    }

    /** Shortens a record that exceeds the store's limit. The voter's bound is always kept, since no lease is granted without it. */
    private boolean tryWriteWhatFits(final DutyRecord record) {
        DutyRecord candidate = record;
        while (true) {
            try {
                node.store().updateSelf(DutyRecord.KEY, candidate);
                return true;
            } catch (final GossipException e) {
                log.onRecordRefused(e);
                final DutyRecord shorter = e instanceof LimitExceededException ? candidate.halved() : candidate;
                if (shorter.equals(candidate)) {
                    return false;
                }
                candidate = shorter;
            }
        }
    }

    /** Until the node is closed, a failed write is retried, but only the latest: its bound is at least that of the earlier ones. */
    private void awaitDisk(final VoterAgent agent, final DutyRecord record, final long number, final Runnable action) {
        final Object _ = node.durable().whenComplete((done, failure) -> {
            if (failure == null) {
                agent.onWritten(record);
            } else if (!(failure instanceof LifecycleException)) {
                node.runAfter(DISK_RETRY, () -> {
                    if (isLatest(number)) {
                        awaitDisk(agent, record, number, () -> {});
                    }
                });
            }
            action.run();
        });
    }

    private synchronized boolean isLatest(final long number) {
        return number == writeCount;
    }
}

package io.gossip.core.messenger.event;

import io.gossip.core.task.TimedTask;
import io.gossip.store.EventLog;
import io.gossip.store.SelfWriter;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/**
 * Releases the slots of this node's events once all members have replicated them, or after a timeout. It also clears the events
 * when none has been published for the retention time. Protocol thread only.
 */
public final class EventRetention implements TimedTask {
    /** The maximum number of gossip rounds for which an event blocks its slot. */
    public static final int HELD_TICKS = 15;

    private static final long RETRY_NS = 1_000_000;
    /** The pause between two checks, per member, because a check costs as much as an event. A half-full log skips the pause. */
    private static final long PAUSE_NS_EACH = 10_000_000;

    private final SelfWriter self;
    private final EventLog events;
    private final ReplicationCheck replicationCheck;
    private final long heldNs;
    private final long keepNs;
    private final ArrayDeque<Step> steps = new ArrayDeque<>();
    /** The deadline of the check in progress. */
    private long askingUntilNs = Long.MIN_VALUE;

    private long askedNs;
    private long earliestAskNs = Long.MIN_VALUE;
    /** The number of the last event that a check has covered or that has timed out. */
    private long asked;

    private long seen;
    private long cleanNs = NEVER;

    /** Queries whether all members have replicated this node's writes so far. */
    @FunctionalInterface
    public interface ReplicationCheck {
        /**
         * Starts a check.
         *
         * @param limitNs the timeout
         * @param end called once, with whether all members that are still present have confirmed
         * @return the number of members queried
         */
        int checkReplication(long limitNs, Consumer<Boolean> end);
    }

    /** The time by which the events up to a number had been published. */
    private record Step(long upToNumber, long atNs) {}

    /** Creates a task that clears all events {@code keepNs} after the last one. */
    public EventRetention(
            final SelfWriter self, final ReplicationCheck replicationCheck, final long tickNs, final long keepNs) {
        this.self = self;
        this.events = self.events();
        this.replicationCheck = replicationCheck;
        this.heldNs = HELD_TICKS * tickNs;
        this.keepNs = keepNs;
    }

    /** Notes that this node's latest writes are being disseminated. */
    public void onWrite(final long nowNs) {
        final long last = events.last();
        if (last != seen) {
            seen = last;
            steps.addLast(new Step(last, nowNs));
            cleanNs = nowNs + keepNs;
            if (nowNs >= askingUntilNs && (nowNs >= earliestAskNs || events.isCrowded())) {
                ask(nowNs);
            }
        }
    }

    private void ask(final long nowNs) {
        final long upToNumber = seen;
        asked = upToNumber;
        askedNs = nowNs;
        askingUntilNs = nowNs + heldNs;
        final int members = replicationCheck.checkReplication(heldNs, areHeld -> onChecked(areHeld, upToNumber));
        earliestAskNs = nowNs + members * PAUSE_NS_EACH;
    }

    private long nextAskNs() {
        return asked == seen ? NEVER : Math.max(askingUntilNs, earliestAskNs);
    }

    private void onChecked(final boolean areHeld, final long upToNumber) {
        askingUntilNs = Long.MIN_VALUE;
        if (areHeld) {
            events.release(upToNumber);
        }
        if (events.isCrowded()) {
            earliestAskNs = askedNs;
        }
    }

    @Override
    public long deadlineNs() {
        final long releaseNs = steps.isEmpty() ? NEVER : steps.peekFirst().atNs() + heldNs;
        return Math.min(nextAskNs(), Math.min(releaseNs, cleanNs));
    }

    @Override
    public void run(final long nowNs) {
        while (!steps.isEmpty() && steps.peekFirst().atNs() + heldNs <= nowNs) {
            final long upToNumber = steps.pollFirst().upToNumber();
            events.release(upToNumber);
            asked = Math.max(asked, upToNumber);
        }
        if (nextAskNs() <= nowNs) {
            ask(nowNs);
        }
        if (cleanNs <= nowNs) {
            cleanNs = self.tryCleanEvents() ? NEVER : nowNs + RETRY_NS;
        }
    }
}

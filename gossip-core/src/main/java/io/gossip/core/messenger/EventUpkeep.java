package io.gossip.core.messenger;

import io.gossip.core.task.TimedTask;
import io.gossip.store.EventLog;
import io.gossip.store.SelfWriter;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/**
 * Frees the places of this node's events: as soon as all members say that they hold them, or when all had the time to get them. Cleans
 * the events up when there was none for long. Protocol thread only.
 */
public final class EventUpkeep implements TimedTask {
    /** Ticks that an event keeps its place at the most. */
    public static final int HELD_TICKS = 15;

    private static final long RETRY_NS = 1_000_000;
    /** Between two censuses, for each member that was asked, unless half of the room is taken. Questions cost as much as the events. */
    private static final long PAUSE_NS_EACH = 10_000_000;

    private final SelfWriter self;
    private final EventLog events;
    private final ReplicationCheck replicationCheck;
    private final long heldNs;
    private final long keepNs;
    private final ArrayDeque<Step> steps = new ArrayDeque<>();
    /** While an answer to the last question may come. */
    private long askingUntilNs = Long.MIN_VALUE;

    private long askedNs;
    private long earliestAskNs = Long.MIN_VALUE;
    /** Number of the last event that members were asked for, or whose time is over. */
    private long asked;

    private long seen;
    private long cleanNs = NEVER;

    /** Asks all members whether they hold what this node has written until now. */
    @FunctionalInterface
    public interface ReplicationCheck {
        /**
         * @param limitNs longest wait
         * @param end called once: with true as soon as all hold it, the failed not counted; else with false
         * @return how many members are asked
         */
        int checkReplication(long limitNs, Consumer<Boolean> end);
    }

    /** Events up to a number were there at that time. */
    private record Step(long upToNumber, long atNs) {}

    /**
     * @param self this node's record
     * @param replicationCheck asks the others
     * @param tickNs length of a gossip round
     * @param keepNs how long after the last event all are cleaned up
     */
    public EventUpkeep(
            final SelfWriter self, final ReplicationCheck replicationCheck, final long tickNs, final long keepNs) {
        this.self = self;
        this.events = self.events();
        this.replicationCheck = replicationCheck;
        this.heldNs = HELD_TICKS * tickNs;
        this.keepNs = keepNs;
    }

    /** Own writes are being told to others. */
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

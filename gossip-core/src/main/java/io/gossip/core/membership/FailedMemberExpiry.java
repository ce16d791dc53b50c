package io.gossip.core.membership;

import io.gossip.core.task.TimedTask;

/**
 * Stops counting a failed member for the quorum of open membership after a timeout. The member is still listed and contacted, and
 * counts again if it returns. Protocol thread only.
 */
public final class FailedMemberExpiry implements TimedTask {
    private final MemberTable table;
    private final long afterNs;
    private long deadlineNs = NEVER;
    private long deadlineAtChange = -1;

    /**
     * Creates the task.
     *
     * @param afterNs how long a failed member counts, or {@link TimedTask#NEVER} for as long as it is in the table
     */
    public FailedMemberExpiry(final MemberTable table, final long afterNs) {
        this.table = table;
        this.afterNs = afterNs;
    }

    private static boolean isMissing(final Member member) {
        return !member.isPresent() && member.snapshot().counts();
    }

    @Override
    public long deadlineNs() {
        if (afterNs != NEVER && deadlineAtChange != table.changeCount()) {
            deadlineAtChange = table.changeCount();
            deadlineNs = NEVER;
            for (final Member member : table.failed()) {
                if (isMissing(member)) {
                    deadlineNs = Math.min(deadlineNs, TimedTask.after(member.goneSinceNs(), afterNs));
                }
            }
        }
        return deadlineNs;
    }

    @Override
    public void run(final long nowNs) {
        for (final Member member : table.all()) {
            if (isMissing(member) && TimedTask.after(member.goneSinceNs(), afterNs) <= nowNs) {
                table.change(member, member::writeOff);
            }
        }
    }
}

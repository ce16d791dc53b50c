package io.gossip.core.membership;

import io.gossip.core.task.TimedTask;

/**
 * Takes members out of the count of open membership that failed so long ago that nobody expects them back. They are shown and
 * contacted as before, and count again when they return. Protocol thread only.
 */
public final class FailedMemberExpiry implements TimedTask {
    private final MemberTable table;
    private final long afterNs;
    private long deadlineNs = NEVER;
    private long deadlineAtChange = -1;

    /**
     * @param table whose members
     * @param afterNs how long a failed one counts; {@link TimedTask#NEVER} for as long as it is held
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
            for (final Member member : table.all()) {
                if (isMissing(member)) {
                    deadlineNs = Math.min(deadlineNs, member.goneSinceNs() + afterNs);
                }
            }
        }
        return deadlineNs;
    }

    @Override
    public void run(final long nowNs) {
        for (final Member member : table.all()) {
            if (isMissing(member) && member.goneSinceNs() + afterNs <= nowNs) {
                table.change(member, member::writeOff);
            }
        }
    }
}

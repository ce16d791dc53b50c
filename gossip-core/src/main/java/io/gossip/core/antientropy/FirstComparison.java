package io.gossip.core.antientropy;

import io.gossip.core.membership.Member;
import io.gossip.core.membership.MemberTable;
import io.gossip.core.task.TimedTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Gives the first seed of a join a head start. Each peer answers a comparison with all that this node lacks, so comparing with every seed
 * would download the records once from each. The head start ends early if the members change, because that seed may lack the new ones.
 * Protocol thread only.
 */
final class FirstComparison implements TimedTask {
    /** Also the time that a seed wastes if it stalls. */
    private static final long HEAD_START_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final MemberTable table;
    private final Consumer<Member> compare;
    private boolean hasBegun;
    private long seedHash;
    private long deferredHash;
    private long membersHash;
    private long endNs = NEVER;

    /** Creates a task that passes another seed to {@code compare} if the first has not brought this node up to date in time. */
    FirstComparison(final MemberTable table, final Consumer<Member> compare) {
        this.table = table;
        this.compare = compare;
    }

    /** Notes that all records have been offered for comparison, the last of them to this peer. */
    void onOffered(final Member peer, final long nowNs) {
        if (!hasBegun) {
            hasBegun = true;
            seedHash = peer.hash();
            membersHash = table.hash();
            endNs = nowNs + HEAD_START_NS;
        }
    }

    /** Returns the seed that has the head start, or null if any peer may be asked. */
    Member seedOrNull() {
        return endNs != NEVER && table.hash() == membersHash ? table.findPresent(seedHash) : null;
    }

    /** Returns whether another member than this one has the head start. */
    boolean excludes(final Member peer) {
        return seedOrNull() != null && peer.hash() != seedHash;
    }

    /** Returns whether the comparison with a peer has to wait for the end of the head start. */
    boolean tryDefer(final Member peer) {
        final boolean isDeferred = excludes(peer);
        if (isDeferred) {
            deferredHash = peer.hash();
        }
        return isDeferred;
    }

    /** Ends the head start, because this node has the same records as a peer. */
    void onEqual() {
        endNs = NEVER;
    }

    @Override
    public long deadlineNs() {
        return endNs;
    }

    @Override
    public void run(final long nowNs) {
        endNs = NEVER;
        final Member deferred = table.findPresent(deferredHash);
        if (deferred != null) {
            compare.accept(deferred);
        }
    }
}

package io.gossip.duties;

import io.gossip.duties.vote.ShardLease;

/** The application's view of the lease on a shard. Thread-safe. */
final class HeldTerm implements Term {
    private final String duty;
    private final ShardLease lease;
    private final AgentLoop loop;

    HeldTerm(final String duty, final ShardLease lease, final AgentLoop loop) {
        this.duty = duty;
        this.lease = lease;
        this.loop = loop;
    }

    ShardLease lease() {
        return lease;
    }

    @Override
    public String duty() {
        return duty;
    }

    @Override
    public int part() {
        return lease.part().number();
    }

    @Override
    public long number() {
        return lease.token();
    }

    @Override
    public boolean holds() {
        return lease.isValid(loop.nowNs());
    }

    @Override
    public String toString() {
        return "duty=" + duty + " part=" + part() + " term=" + number() + " holds=" + holds();
    }
}

package io.gossip.core.monitoring.health;

import io.gossip.core.antientropy.BulkSender;
import io.gossip.core.send.ProtocolContext;
import io.gossip.store.OwnerDigest;

/**
 * Detects that the bulk transfers of this node's own writes do not keep up. They wait for congestion windows, so flow control withholds no
 * packet. Protocol thread only.
 */
public final class OwnTransferCheck implements BacklogCheck.Transfers {
    /** So many waiting peers count even if they are no majority, because in a large cluster few peers fetch a write from its owner. */
    private static final int ENOUGH_PEERS = 4;

    private final ProtocolContext context;
    private final BulkSender bulk;
    private final OwnerDigest own = new OwnerDigest();
    private long startVersion;
    private long startBacklog;

    public OwnTransferCheck(final ProtocolContext context, final BulkSender bulk) {
        this.context = context;
        this.bulk = bulk;
    }

    @Override
    public void beginWindow() {
        startVersion = version();
        // Transfers that begin during the window have no earlier backlog to compare with.
        startBacklog = countWaiting(Long.MAX_VALUE) >= enoughPeers() ? backlog() : Long.MAX_VALUE;
    }

    @Override
    public boolean areWaiting() {
        return countWaiting(startVersion) >= enoughPeers();
    }

    private int countWaiting(final long version) {
        return bulk.countBehind(context.self().hash(), version);
    }

    private int enoughPeers() {
        final int peers = context.table().presentCount() - 1;
        return Math.min(ENOUGH_PEERS, peers / 2 + 1);
    }

    @Override
    public boolean hasBacklogGrown() {
        return backlog() > startBacklog;
    }

    private long backlog() {
        return Math.max(0, version() - bulk.lowestSentVersion(context.self().hash()));
    }

    private long version() {
        context.replica().visible(context.self().hash(), own);
        return own.frontier();
    }
}

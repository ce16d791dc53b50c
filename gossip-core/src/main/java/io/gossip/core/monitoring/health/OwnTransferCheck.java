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
        startBacklog = backlog();
    }

    @Override
    public boolean areWaiting() {
        final int enough = Math.min(ENOUGH_PEERS, context.table().presentCount() / 2 + 1);
        return bulk.countBehind(context.self().hash(), startVersion) >= enough;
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

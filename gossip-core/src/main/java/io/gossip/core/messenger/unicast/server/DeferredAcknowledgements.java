package io.gossip.core.messenger.unicast.server;

import io.gossip.core.wire.Letter;
import io.gossip.core.wire.ReplicationPayload;
import io.gossip.store.OwnerDigest;
import io.gossip.store.Replica;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Keeps the latest replication query of each member that has overtaken its writes, so that it is answered when they arrive instead of
 * at its next retransmission. Protocol thread only.
 */
public final class DeferredAcknowledgements {
    private final Replica replica;
    private final Long2ObjectHashMap<Letter> bySource = new Long2ObjectHashMap<>();
    private final OwnerDigest visible = new OwnerDigest();

    public DeferredAcknowledgements(final Replica replica) {
        this.replica = replica;
    }

    /** Keeps a query if it names a later version of the visible generation, and returns that version; otherwise returns 0. */
    public long defer(final Letter query) {
        final long source = query.way().source();
        final long version =
                replica.visible(source, visible) ? ReplicationPayload.missingVersion(query.value(), visible) : 0;
        if (version != 0) {
            bySource.put(source, query);
        }
        return version;
    }

    /** Removes and returns the query of a member if it can be answered now. */
    public Letter takeOrNull(final long source) {
        final Letter query = bySource.get(source);
        return query != null
                        && replica.visible(source, visible)
                        && ReplicationPayload.isReplicated(query.value(), visible)
                ? bySource.remove(source)
                : null;
    }

    public void onRemoved(final long source) {
        bySource.remove(source);
    }
}

package io.gossip.core.node;

import io.gossip.Generation;
import io.gossip.core.join.Handshakes;
import io.gossip.core.membership.Member;
import io.gossip.core.wire.Letter;
import io.gossip.core.wire.LetterKind;
import io.gossip.core.wire.MemberState;
import io.gossip.store.KeyedHash;
import io.gossip.store.OwnerDigest;
import io.gossip.store.Replica;

/** Tells a leaving member whether this node has its last writes and knows that it has left. Protocol thread only. */
final class LeaveResponder {
    // The bits of a reply.
    static final long HAS_WRITES = 1;
    static final long KNOWS_LEFT = 2;
    static final long IS_LEAVING = 4;
    static final long REFUSES_WRITES = 8;

    private final Replica replica;
    private final Handshakes handshakes;
    private final Replication replication;
    private final Messaging messaging;
    private final GracefulLeave ownLeave;
    private final OwnerDigest visible = new OwnerDigest();

    LeaveResponder(
            final Replica replica,
            final Handshakes handshakes,
            final Replication replication,
            final Messaging messaging,
            final GracefulLeave ownLeave) {
        this.replica = replica;
        this.handshakes = handshakes;
        this.replication = replication;
        this.messaging = messaging;
        this.ownLeave = ownLeave;
    }

    /**
     * Answers a notice of a leave.
     *
     * @param neighbor the member whose packet carried it, which is its source or a relay
     */
    void onNotice(final Letter notice, final Member source, final Member neighbor) {
        final long[] fields = Handshakes.decodeOrNull(notice, 3);
        if (fields == null) {
            return;
        }
        final Generation known = source.incarnation().generation();
        final int order = Generation.compare(known.counter(), known.nonce(), fields[0], fields[1]);
        long state = ownLeave.isActive() ? IS_LEAVING : 0;
        if (order > 0 || (order == 0 && source.state() == MemberState.LEFT)) {
            state |= KNOWS_LEFT;
        }
        if (holds(source, fields[0], fields[1], fields[2])) {
            state |= messaging.isWaitingFor(source.hash()) ? 0 : HAS_WRITES;
            if (order == 0 && source.state() == MemberState.LEFT) {
                messaging.onLeaveConfirmed(source);
            }
        } else if (replication.isRefused(source)) {
            state |= REFUSES_WRITES;
        } else if (source.isLeaving()) {
            // The first notice can overtake the broadcast. By the second one, the broadcast should have arrived.
            replication.pull(source);
        }
        source.markLeaving(fields[0], fields[1]);
        handshakes.reply(notice, neighbor, LetterKind.LEAVE_STATE, Handshakes.encode(state));
    }

    private boolean holds(final Member owner, final long counter, final long nonce, final long version) {
        if (!replica.visible(owner.hash(), visible) || visible.lifeTag() == KeyedHash.NO_LIFE) {
            return false;
        }
        final int order = Generation.compare(visible.counter(), visible.nonce(), counter, nonce);
        return order > 0 || (order == 0 && visible.frontier() >= version);
    }
}

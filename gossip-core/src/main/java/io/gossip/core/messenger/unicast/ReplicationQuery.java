package io.gossip.core.messenger.unicast;

import io.gossip.Generation;
import io.gossip.NoAnswer;
import io.gossip.NodeId;
import io.gossip.core.messenger.event.AcknowledgementRound;
import io.gossip.core.wire.LetterKind;
import io.gossip.spi.NioBuffer;
import io.gossip.store.KeyedHash;
import io.gossip.store.OwnerDigest;
import java.nio.ByteOrder;
import java.util.List;

/** The query whether a member has replicated this node's record up to a version. Its payload is the generation and that version. */
final class ReplicationQuery {
    private static final int LENGTH = 3 * Long.BYTES;
    private static final int NONCE_OFFSET = Long.BYTES;
    private static final int VERSION_OFFSET = 2 * Long.BYTES;
    private static final ByteOrder BYTE_ORDER = ByteOrder.LITTLE_ENDIAN;

    private ReplicationQuery() {}

    /** Creates the request. Read the version before the generation: a generation that starts in between holds all earlier writes. */
    static QueryClient.Request request(
            final long version,
            final Generation generation,
            final List<NodeId> members,
            final long limitNs,
            final ResponseListener listener) {
        final byte[] payload = new byte[LENGTH];
        final NioBuffer buffer = NioBuffer.wrapping(payload);
        buffer.putLong(0, generation.counter(), BYTE_ORDER);
        buffer.putLong(NONCE_OFFSET, generation.nonce(), BYTE_ORDER);
        buffer.putLong(VERSION_OFFSET, version, BYTE_ORDER);
        return new QueryClient.Request(LetterKind.HELD, members, new byte[0], payload, limitNs, listener);
    }

    /** Returns the version that a request waits for. */
    static long version(final QueryClient.Request request) {
        return NioBuffer.wrapping(request.value).getLong(VERSION_OFFSET, BYTE_ORDER);
    }

    /** Returns whether the payload is well formed, and a replica has reached its version or a later generation. */
    static boolean isReplicated(final byte[] payload, final OwnerDigest replica) {
        if (payload.length != LENGTH || replica.lifeTag() == KeyedHash.NO_LIFE) {
            return false;
        }
        final NioBuffer buffer = NioBuffer.wrapping(payload);
        final int order = Generation.compare(
                replica.counter(),
                replica.nonce(),
                buffer.getLong(0, BYTE_ORDER),
                buffer.getLong(NONCE_OFFSET, BYTE_ORDER));
        return order > 0 || (order == 0 && replica.frontier() >= buffer.getLong(VERSION_OFFSET, BYTE_ORDER));
    }

    /** Returns the version of a well-formed payload if a replica of the same generation lacks it, and otherwise 0. */
    static long missingVersion(final byte[] payload, final OwnerDigest replica) {
        if (payload.length != LENGTH || replica.lifeTag() == KeyedHash.NO_LIFE) {
            return 0;
        }
        final NioBuffer buffer = NioBuffer.wrapping(payload);
        final long version = buffer.getLong(VERSION_OFFSET, BYTE_ORDER);
        final boolean isSameGeneration = replica.counter() == buffer.getLong(0, BYTE_ORDER)
                && replica.nonce() == buffer.getLong(NONCE_OFFSET, BYTE_ORDER);
        return isSameGeneration && version > replica.frontier() ? version : 0;
    }

    /** Returns whether a request belongs to an {@link AcknowledgementRound}. */
    static boolean isRound(final QueryClient.Request request) {
        return request.listener instanceof RoundListener;
    }

    /** Returns whether a request is sent at once, instead of leaving the writes time to arrive. */
    static boolean isUrgent(final QueryClient.Request request) {
        return request.listener instanceof RoundListener listener
                && listener.round().isUrgent();
    }

    /** Passes the results to a round. Unlike in {@link ReplicationProgress}, a query that could not be sent counts as unanswered. */
    record RoundListener(AcknowledgementRound round) implements ResponseListener {
        @Override
        public void onResponse(final NodeId from, final byte[] value) {
            round.onAcknowledged(from);
        }

        @Override
        public void onFailure(final NodeId from, final NoAnswer reason, final String detail) {
            if (reason == NoAnswer.FAILED || reason == NoAnswer.LEFT) {
                round.onGone(from);
            } else {
                round.onUnanswered();
            }
        }

        @Override
        public void onAbort(final String cause) {
            round.onUnanswered();
        }
    }
}

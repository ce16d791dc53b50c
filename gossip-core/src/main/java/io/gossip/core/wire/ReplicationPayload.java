package io.gossip.core.wire;

import io.gossip.Generation;
import io.gossip.spi.NioBuffer;
import io.gossip.store.KeyedHash;
import io.gossip.store.OwnerDigest;
import java.nio.ByteOrder;

/** Encodes and reads the value of a letter that asks whether a member has replicated a record: its generation and a version. */
public final class ReplicationPayload {
    private static final int LENGTH = 3 * Long.BYTES;
    private static final int NONCE_OFFSET = Long.BYTES;
    private static final int VERSION_OFFSET = 2 * Long.BYTES;
    private static final ByteOrder BYTE_ORDER = ByteOrder.LITTLE_ENDIAN;

    private ReplicationPayload() {}

    public static byte[] encode(final Generation generation, final long version) {
        final byte[] payload = new byte[LENGTH];
        final NioBuffer buffer = NioBuffer.wrapping(payload);
        buffer.putLong(0, generation.counter(), BYTE_ORDER);
        buffer.putLong(NONCE_OFFSET, generation.nonce(), BYTE_ORDER);
        buffer.putLong(VERSION_OFFSET, version, BYTE_ORDER);
        return payload;
    }

    /** Returns the version of a well-formed payload. */
    public static long version(final byte[] payload) {
        return NioBuffer.wrapping(payload).getLong(VERSION_OFFSET, BYTE_ORDER);
    }

    /** Returns whether the payload is well formed, and a replica has reached its version or a later generation. */
    public static boolean isReplicated(final byte[] payload, final OwnerDigest replica) {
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
    public static long missingVersion(final byte[] payload, final OwnerDigest replica) {
        if (payload.length != LENGTH || replica.lifeTag() == KeyedHash.NO_LIFE) {
            return 0;
        }
        final NioBuffer buffer = NioBuffer.wrapping(payload);
        final long version = buffer.getLong(VERSION_OFFSET, BYTE_ORDER);
        final boolean isSameGeneration = replica.counter() == buffer.getLong(0, BYTE_ORDER)
                && replica.nonce() == buffer.getLong(NONCE_OFFSET, BYTE_ORDER);
        return isSameGeneration && version > replica.frontier() ? version : 0;
    }
}

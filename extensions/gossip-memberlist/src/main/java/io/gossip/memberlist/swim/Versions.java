package io.gossip.memberlist.swim;

import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.MsgPackWriter;

/**
 * Six numbers with each member: lowest, highest and current version of the protocol, then the same of the layer above. Members refuse a whole
 * state exchange for one entry whose versions do not fit all others, so such an entry may not be passed on.
 */
final class Versions {
    /** The first with a ping over a connection. */
    static final int STREAM_PING = 3;

    /** The first that tells when another does not answer either. */
    static final int NACK = 4;

    /** The first with checksums. */
    static final int CHECKSUM = 5;

    private static final int CURRENT = 2;
    private static final int LAYER_AT = 3;
    private static final int LENGTH = 6;

    private Versions() {}

    /** @return this member's, with those of its layer */
    static Bytes of(final Bytes layer) {
        return new MsgPackWriter()
                .type(1)
                .type(CHECKSUM)
                .type(CURRENT)
                .append(layer)
                .toBytes();
    }

    static boolean fit(final Bytes own, final Bytes others) {
        return others.length() == LENGTH && fit(own, others, 0) && fit(own, others, LAYER_AT);
    }

    /** Each speaks its current version, and all must understand it. */
    private static boolean fit(final Bytes own, final Bytes others, final int at) {
        final int lowest = Math.max(own.byteAt(at), others.byteAt(at));
        final int highest = Math.min(own.byteAt(at + 1), others.byteAt(at + 1));
        return isBetween(own.byteAt(at + 2), lowest, highest) && isBetween(others.byteAt(at + 2), lowest, highest);
    }

    private static boolean isBetween(final int version, final int lowest, final int highest) {
        return version >= lowest && version <= highest;
    }
}

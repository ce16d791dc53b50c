package io.gossip.memberlist.swim;

import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.MsgPackWriter;

/**
 * Encodes and checks a member's six version bytes: the lowest, highest and current version of the protocol, and then of the layer.
 * An incompatible entry must never be forwarded, because peers would reject the whole state exchange.
 */
final class Versions {
    /** The first protocol version with TCP pings. */
    static final int STREAM_PING = 3;

    /** The first protocol version with nacks. */
    static final int NACK = 4;

    /** The first protocol version with checksums. */
    static final int CHECKSUM = 5;

    private static final int CURRENT = 2;
    private static final int LAYER_AT = 3;
    private static final int LENGTH = 6;

    private Versions() {}

    /** Returns this member's protocol versions followed by those of its layer. */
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

    /** Returns whether both current versions lie in the range that both members support. */
    private static boolean fit(final Bytes own, final Bytes others, final int at) {
        final int lowest = Math.max(own.byteAt(at), others.byteAt(at));
        final int highest = Math.min(own.byteAt(at + 1), others.byteAt(at + 1));
        return isBetween(own.byteAt(at + 2), lowest, highest) && isBetween(others.byteAt(at + 2), lowest, highest);
    }

    private static boolean isBetween(final int version, final int lowest, final int highest) {
        return version >= lowest && version <= highest;
    }
}

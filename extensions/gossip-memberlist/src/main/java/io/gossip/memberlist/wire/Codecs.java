package io.gossip.memberlist.wire;

/**
 * All that a member reads and writes with.
 *
 * @param envelope of both kinds
 */
public record Codecs(SwimEnvelope envelope, PacketCodec packets, StreamCodec streams) {
    /** @param compresses whether it sends compressed what gets shorter by that */
    public static Codecs of(final SwimEnvelope envelope, final boolean compresses, final StreamLimits limits) {
        return new Codecs(
                envelope, new PacketCodec(envelope, compresses), new StreamCodec(envelope, compresses, limits));
    }
}

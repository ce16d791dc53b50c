package io.gossip.memberlist.wire;

/** The packet and stream codecs of a member, with the envelope that they share. */
public record Codecs(SwimEnvelope envelope, PacketCodec packets, StreamCodec streams) {
    /** Creates both codecs, which compress their output if {@code compresses} is set. */
    public static Codecs of(final SwimEnvelope envelope, final boolean compresses, final StreamLimits limits) {
        return new Codecs(
                envelope, new PacketCodec(envelope, compresses), new StreamCodec(envelope, compresses, limits));
    }
}

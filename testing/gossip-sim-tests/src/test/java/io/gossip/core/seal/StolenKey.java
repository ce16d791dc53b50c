package io.gossip.core.seal;

import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;

/** What somebody can do who got hold of a key. In this package to reach the envelope. */
public final class StolenKey {
    /** The highest there is: nothing that a member sends has a number above. */
    private static final long LAST_NUMBER = (1L << 60) - 1;

    private final KeyCipher cipher;

    /** @param text as in a key file */
    public StolenKey(final String text) {
        cipher = new KeyCipher(SealKey.parse(text));
    }

    /** @return the run under which a recorded packet was sent */
    public long runOf(final Lane lane, final NioBuffer packet) {
        final byte[] text = new byte[packet.capacity()];
        packet.getBytes(0, text);
        final Envelope envelope = new Envelope();
        if (!cipher.tryOpen(lane, text, text.length) || envelope.read(NioBuffer.wrapping(text), text.length) < 0) {
            throw new IllegalArgumentException("not sealed under this key");
        }
        return envelope.sessionId;
    }

    /** @return an empty packet in the name of a run, after which it has no numbers left */
    public NioBuffer lastOf(final Lane lane, final long run) {
        final Envelope envelope = new Envelope();
        envelope.begin(run, LAST_NUMBER);
        final NioBuffer packet = NioBuffer.wrapping(new byte[Envelope.EXTRAS_OFFSET]);
        envelope.write(packet);
        cipher.seal(lane, packet.byteArray(), packet.capacity());
        return packet;
    }
}

package io.gossip.core.seal;

import io.gossip.spi.Lane;

/** A key, ready to seal and open packets. One thread; nodes that run on one may share it. */
public final class KeyCipher {
    final int id;
    private final SealKey key;
    private final AesSiv siv;
    private final Header ofPackets;
    private final Header ofMessages;

    /**
     * The first bytes of all packets of a lane, which are associated data: a packet of one lane does not open as one of the other.
     */
    private static final class Header {
        private final byte[] bytes;
        private final AesSiv.Binding binding;

        Header(final byte[] bytes, final AesSiv siv) {
            this.bytes = bytes;
            this.binding = siv.bind(bytes);
        }
    }

    /** Takes some microseconds, the first one of a process 0.2 s. */
    public KeyCipher(final SealKey key) {
        this.id = key.id();
        this.key = key;
        this.siv = key.cipher();
        this.ofPackets = new Header(Envelope.header(Lane.BEST_EFFORT, id), siv);
        this.ofMessages = new Header(Envelope.header(Lane.RELIABLE, id), siv);
    }

    /** @return whether both are of one key, and not of two that have one id by chance */
    boolean isSameKey(final KeyCipher other) {
        return key.equals(other.key);
    }

    private Header of(final Lane lane) {
        return lane == Lane.BEST_EFFORT ? ofPackets : ofMessages;
    }

    /** Seals the text that an envelope holds, in place, and writes header and tag before it. */
    void seal(final Lane lane, final byte[] packet, final int length) {
        System.arraycopy(of(lane).bytes, 0, packet, 0, Envelope.TAG_OFFSET);
        siv.seal(of(lane).binding, packet, Envelope.TEXT_OFFSET, length - Envelope.TEXT_OFFSET, Envelope.TAG_OFFSET);
    }

    /** @return whether the packet was sealed under this key for that lane; if not, nothing is left of it */
    boolean tryOpen(final Lane lane, final byte[] packet, final int length) {
        return siv.tryOpen(
                of(lane).binding, packet, Envelope.TEXT_OFFSET, length - Envelope.TEXT_OFFSET, Envelope.TAG_OFFSET);
    }

    @Override
    public String toString() {
        return KeyId.text(id);
    }
}

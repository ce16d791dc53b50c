package io.gossip.core.seal;

import io.gossip.spi.Lane;

/** Encrypts and decrypts packets with one key. Not thread-safe, but nodes that run on the same thread may share an instance. */
public final class KeyCipher {
    final int id;
    private final SealKey key;
    private final AesSiv siv;
    private final Header bestEffortHeader;
    private final Header reliableHeader;

    /** The header of a lane's packets. It is authenticated as associated data, so a packet cannot be replayed on the other lane. */
    private static final class Header {
        private final byte[] bytes;
        private final AesSiv.Binding binding;

        Header(final byte[] bytes, final AesSiv siv) {
            this.bytes = bytes;
            this.binding = siv.bind(bytes);
        }
    }

    /** Initialises the cipher. This takes microseconds, or about 0.2 s for the first cipher of a process. */
    public KeyCipher(final SealKey key) {
        this.id = key.id();
        this.key = key;
        this.siv = key.cipher();
        this.bestEffortHeader = new Header(Envelope.header(Lane.BEST_EFFORT, id), siv);
        this.reliableHeader = new Header(Envelope.header(Lane.RELIABLE, id), siv);
    }

    /** Compares the secrets, because different keys can have the same id. */
    boolean isSameKey(final KeyCipher other) {
        return key.equals(other.key);
    }

    private Header headerOf(final Lane lane) {
        return lane == Lane.BEST_EFFORT ? bestEffortHeader : reliableHeader;
    }

    /** Encrypts the text of an envelope in place, and writes the header and the tag before it. */
    void seal(final Lane lane, final byte[] packet, final int length) {
        System.arraycopy(headerOf(lane).bytes, 0, packet, 0, Envelope.TAG_OFFSET);
        siv.seal(
                headerOf(lane).binding,
                packet,
                Envelope.TEXT_OFFSET,
                length - Envelope.TEXT_OFFSET,
                Envelope.TAG_OFFSET);
    }

    /** Decrypts in place and returns whether the packet is authentic for this key and lane. If it is not, the text is zeroed. */
    boolean tryOpen(final Lane lane, final byte[] packet, final int length) {
        return siv.tryOpen(
                headerOf(lane).binding,
                packet,
                Envelope.TEXT_OFFSET,
                length - Envelope.TEXT_OFFSET,
                Envelope.TAG_OFFSET);
    }

    @Override
    public String toString() {
        return KeyId.text(id);
    }
}

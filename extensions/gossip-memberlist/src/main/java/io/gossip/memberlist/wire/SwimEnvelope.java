package io.gossip.memberlist.wire;

import java.nio.ByteBuffer;
import java.util.random.RandomGenerator;

/**
 * Adds and removes the two outer layers of packets and streams: the cluster label and encryption. On a connection only the initiator
 * sends the label, but both sides authenticate it. Not thread-safe.
 */
public final class SwimEnvelope {
    /** Longest label in bytes. */
    public static final int MAX_LABEL_LENGTH = 255;

    /** Length of the type and length fields before the ciphertext of a stream. */
    static final int STREAM_HEAD_LENGTH = 1 + Integer.BYTES;

    private static final byte[] NO_HEAD = {};

    private final Bytes label;
    private final RandomGenerator nonces;
    private final AesGcm aes = new AesGcm();
    private SwimKeyRing keys;

    /**
     * Creates an envelope.
     *
     * @param label 0 to {@value #MAX_LABEL_LENGTH} bytes; empty for no label
     * @param keys the keys; empty to disable encryption
     * @param nonces must never repeat a nonce for a key, even across processes
     */
    public SwimEnvelope(final Bytes label, final SwimKeyRing keys, final RandomGenerator nonces) {
        this.label = label;
        this.keys = keys;
        this.nonces = nonces;
    }

    /** Replaces the keys. */
    public void useKeys(final SwimKeyRing ring) {
        keys = ring;
    }

    public SwimKeyRing keys() {
        return keys;
    }

    /** Returns the maximum number of bytes added to a packet. */
    int packetOverhead() {
        return labelLength() + (keys.isEmpty() ? 0 : AesGcm.sealedLength(AesGcm.PLAIN, 0));
    }

    private int labelLength() {
        return label.isEmpty() ? 0 : 2 + label.length();
    }

    /** The result of opening an envelope: a verdict and, if it was accepted, the range of the content. */
    static final class Content {
        private final Verdict verdict;
        private final byte[] bytes;
        private final int from;
        private final int end;

        private Content(final Verdict verdict, final byte[] bytes, final int from, final int end) {
            this.verdict = verdict;
            this.bytes = bytes;
            this.from = from;
            this.end = end;
        }

        Verdict verdict() {
            return verdict;
        }

        byte[] bytes() {
            return bytes;
        }

        int from() {
            return from;
        }

        int end() {
            return end;
        }

        private static Content refused(final Verdict verdict) {
            return new Content(verdict, NO_HEAD, 0, 0);
        }
    }

    byte[] sealPacket(final byte[] content) {
        return labelled(keys.isEmpty() ? content : encrypt(content, NO_HEAD));
    }

    byte[] sealStream(final byte[] content, final boolean dialled) {
        byte[] sealed = content;
        if (!keys.isEmpty()) {
            final int length = AesGcm.sealedLength(AesGcm.PLAIN, content.length);
            final byte[] head = ByteBuffer.allocate(STREAM_HEAD_LENGTH)
                    .put((byte) MessageCodec.ENCRYPTED)
                    .putInt(length)
                    .array();
            sealed = join(head, encrypt(content, head));
        }
        return dialled ? labelled(sealed) : sealed;
    }

    private byte[] encrypt(final byte[] content, final byte[] head) {
        final byte[] nonce = new byte[AesGcm.NONCE_LENGTH];
        nonces.nextBytes(nonce);
        return aes.encrypt(keys.keys().get(0), AesGcm.PLAIN, nonce, content, join(head, label.array()));
    }

    private byte[] labelled(final byte[] content) {
        if (label.isEmpty()) {
            return content;
        }
        final byte[] head = {(byte) MessageCodec.LABEL, (byte) label.length()};
        return join(join(head, label.array()), content);
    }

    private static byte[] join(final byte[] first, final byte[] second) {
        final byte[] both = new byte[first.length + second.length];
        System.arraycopy(first, 0, both, 0, first.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }

    Content openPacket(final byte[] bytes, final int end) {
        if (!isLabelled(bytes, end)) {
            return Content.refused(Verdict.OTHER_LABEL);
        }
        final int from = labelLength();
        return keys.isEmpty() ? new Content(Verdict.ACCEPTED, bytes, from, end) : decrypt(bytes, from, end, NO_HEAD);
    }

    /** Opens a stream message. {@code dialled} is true if its sender opened the connection. */
    Content openStream(final byte[] bytes, final int end, final boolean dialled) {
        if (dialled && !isLabelled(bytes, end)) {
            return Content.refused(Verdict.OTHER_LABEL);
        }
        final int from = dialled ? labelLength() : 0;
        if (keys.isEmpty()) {
            return new Content(Verdict.ACCEPTED, bytes, from, end);
        }
        if (end - from < STREAM_HEAD_LENGTH || bytes[from] != MessageCodec.ENCRYPTED) {
            return Content.refused(Verdict.NO_KEY_FITS);
        }
        final byte[] head = Bytes.copyOf(bytes, from, from + STREAM_HEAD_LENGTH).array();
        return decrypt(bytes, from + STREAM_HEAD_LENGTH, end, head);
    }

    private Content decrypt(final byte[] bytes, final int from, final int end, final byte[] head) {
        final byte[] plain = aes.decryptOrNull(keys, bytes, from, end, join(head, label.array()));
        return plain == null
                ? Content.refused(Verdict.NO_KEY_FITS)
                : new Content(Verdict.ACCEPTED, plain, 0, plain.length);
    }

    /** Returns whether the input has exactly the configured label, or none if none is configured. */
    private boolean isLabelled(final byte[] bytes, final int end) {
        if (label.isEmpty()) {
            return end == 0 || (bytes[0] & 0xFF) != MessageCodec.LABEL;
        }
        return end >= labelLength()
                && (bytes[0] & 0xFF) == MessageCodec.LABEL
                && (bytes[1] & 0xFF) == label.length()
                && Bytes.copyOf(bytes, 2, labelLength()).equals(label);
    }
}

package io.gossip.memberlist.wire;

import java.nio.ByteBuffer;
import java.util.random.RandomGenerator;

/**
 * The two outer layers of packets and streams: the label, which keeps clusters apart, and encryption. Over connections only the side
 * that dials sends the label, but both authenticate it. One thread.
 */
public final class SwimEnvelope {
    /** Longest label in bytes. */
    public static final int MAX_LABEL_LENGTH = 255;

    /** Type and length in front of what is encrypted in a stream. */
    static final int STREAM_HEAD_LENGTH = 1 + Integer.BYTES;

    private static final byte[] NO_HEAD = {};

    private final Bytes label;
    private final RandomGenerator nonces;
    private final AesGcm aes = new AesGcm();
    private SwimKeyRing keys;

    /**
     * @param label 0 to {@value #MAX_LABEL_LENGTH} bytes; none for no label
     * @param keys none to send and take everything in the clear
     * @param nonces must not repeat itself while a key is used, not in another process either
     */
    public SwimEnvelope(final Bytes label, final SwimKeyRing keys, final RandomGenerator nonces) {
        this.label = label;
        this.keys = keys;
        this.nonces = nonces;
    }

    /** Uses other keys from now on. */
    public void useKeys(final SwimKeyRing ring) {
        keys = ring;
    }

    public SwimKeyRing keys() {
        return keys;
    }

    /** @return how many bytes a packet gets longer at most */
    int packetOverhead() {
        return labelLength() + (keys.isEmpty() ? 0 : AesGcm.sealedLength(AesGcm.PLAIN, 0));
    }

    private int labelLength() {
        return label.isEmpty() ? 0 : 2 + label.length();
    }

    /** What came out of an envelope: a verdict, and a part of an array when that says accepted. */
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

    /** @param dialled whether it came from the side that dialled */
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

    /** @return whether bytes begin with this label, or with none where there is none */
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

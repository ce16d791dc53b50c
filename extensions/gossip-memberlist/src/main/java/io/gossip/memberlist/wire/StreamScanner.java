package io.gossip.memberlist.wire;

/** Finds the end of a message on a TCP connection, which the sender keeps open for the response. It scans incrementally. */
public final class StreamScanner {
    /** More bytes are needed. */
    public static final int INCOMPLETE = 0;

    /** The input is invalid or too long. */
    public static final int MALFORMED = -1;

    private static final int LABEL_HEAD_LENGTH = 2;
    private static final int UNKNOWN = -1;

    private final StreamLimits limits;
    private int typeAt = UNKNOWN;
    private MsgPackScanner values;
    private StreamCodec.Header header;
    private long messageEnd = UNKNOWN;
    private boolean malformed;

    public StreamScanner(final StreamLimits limits) {
        this.limits = limits;
    }

    /**
     * Continues the scan.
     *
     * @param bytes all input so far, at the same offsets as in earlier calls
     * @param end the length of the input
     * @return the length of the message, {@link #INCOMPLETE} or {@link #MALFORMED}
     */
    public int scan(final byte[] bytes, final int end) {
        if (messageEnd == UNKNOWN && !malformed) {
            find(bytes, end);
        }
        if (malformed || Math.max(messageEnd, end) > limits.maxLength()) {
            return MALFORMED;
        }
        return messageEnd != UNKNOWN && messageEnd <= end ? (int) messageEnd : INCOMPLETE;
    }

    private void find(final byte[] bytes, final int end) {
        if (typeAt == UNKNOWN && !findType(bytes, end)) {
            return;
        }
        if (bytes[typeAt] == MessageCodec.ENCRYPTED) {
            final int from = typeAt + SwimEnvelope.STREAM_HEAD_LENGTH;
            if (from <= end) {
                messageEnd = from + MsgPackReader.bigEndian(bytes, typeAt + 1, Integer.BYTES);
            }
            return;
        }
        if (values.scan(bytes, end) && header == null && hasHeader(bytes[typeAt])) {
            final MsgPackReader in = new MsgPackReader(bytes, typeAt + 1, values.position());
            header = StreamCodec.Header.read(in);
            malformed = !in.isValid() || header.members() > limits.maxMembers();
            values.expect(header.members());
        }
        if (!malformed && values.scan(bytes, end)) {
            messageEnd = values.position() + (header == null ? 0 : header.bodyLength());
        }
        malformed |= values.isMalformed();
    }

    private boolean findType(final byte[] bytes, final int end) {
        final boolean labelled = end > 0 && (bytes[0] & 0xFF) == MessageCodec.LABEL;
        final int from = !labelled ? 0 : end < LABEL_HEAD_LENGTH ? end : LABEL_HEAD_LENGTH + (bytes[1] & 0xFF);
        if (from >= end) {
            return false;
        }
        typeAt = from;
        values = new MsgPackScanner(from + 1);
        values.expect(1);
        malformed = !isExpected(bytes[from]);
        return !malformed;
    }

    private static boolean hasHeader(final int type) {
        return type == MessageCodec.PUSH_PULL || type == MessageCodec.USER;
    }

    private static boolean isExpected(final int type) {
        return switch (type) {
            case MessageCodec.PING,
                    MessageCodec.ACK,
                    MessageCodec.REFUSAL,
                    MessageCodec.COMPRESSED,
                    MessageCodec.ENCRYPTED -> true;
            default -> hasHeader(type);
        };
    }
}

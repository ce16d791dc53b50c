package io.gossip.core.callback;

import io.gossip.CodecException;
import io.gossip.InvalidValueException;
import io.gossip.LimitExceededException;
import io.gossip.ValueCodec;
import io.gossip.spi.NioBuffer;
import io.gossip.spi.UserCode;

/** Values of letters to bytes and back, by codecs of the application. */
public final class Encoding {
    private Encoding() {}

    /**
     * @param what names it in errors
     * @throws InvalidValueException when the codec is at fault
     * @throws LimitExceededException when it is longer than that
     */
    public static <T> byte[] encode(final ValueCodec<T> codec, final T value, final int maxLength, final String what) {
        final int length = codec.encodedLength(value);
        if (length < 0) {
            throw new InvalidValueException("codec gave a negative length, " + what + " length=" + length);
        }
        if (length > maxLength) {
            throw new LimitExceededException(
                    "too long for a message, " + what + " length=" + length + " maxLength=" + maxLength);
        }
        final byte[] bytes = new byte[length];
        try {
            codec.encode(value, NioBuffer.wrapping(bytes), 0);
        } catch (final IndexOutOfBoundsException e) {
            throw new InvalidValueException("codec wrote beyond the length it gave, " + what + " length=" + length, e);
        }
        return bytes;
    }

    /** @throws RuntimeException when it is no such value, or the codec fails in any other way */
    public static <T> T decode(final ValueCodec<T> codec, final byte[] bytes) {
        final T value;
        try {
            value = codec.decode(NioBuffer.wrapping(bytes), 0, bytes.length);
        } catch (final Throwable e) {
            throw UserCode.failure(e);
        }
        if (value == null) {
            throw new CodecException("codec decoded to null");
        }
        return value;
    }
}

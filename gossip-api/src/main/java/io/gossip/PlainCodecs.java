package io.gossip;

import io.gossip.spi.Arguments;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** The codecs that need nothing but the JDK. Stateless; a null or a place outside of the buffer is a caller's error. */
final class PlainCodecs {
    static final ValueCodec<byte[]> BYTES = new Bytes();
    static final ValueCodec<String> UTF_8 = new Utf8();
    static final ValueCodec<Long> INT64 = new Int64();
    static final ValueCodec<Double> FLOAT64 = new Float64();
    static final ValueCodec<Boolean> BOOL = new Bool();

    private PlainCodecs() {}

    static void checkPlace(final DirectBuffer buffer, final int offset, final int length) {
        final int capacity = Arguments.notNull(buffer, "buffer").capacity();
        Arguments.inRange(offset, 0, capacity, "offset");
        Arguments.inRange(length, 0, capacity - offset, "length");
    }

    private static void putBytes(final byte[] bytes, final MutableDirectBuffer buffer, final int offset) {
        checkRoom(bytes.length, buffer, offset);
        buffer.putBytes(offset, bytes);
    }

    private static byte[] copy(final DirectBuffer buffer, final int offset, final int length) {
        checkPlace(buffer, offset, length);
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }

    private static final class Bytes implements ValueCodec<byte[]> {
        @Override
        public int encodedLength(final byte[] value) {
            return Arguments.notNull(value, "value").length;
        }

        @Override
        public void encode(final byte[] value, final MutableDirectBuffer buffer, final int offset) {
            putBytes(Arguments.notNull(value, "value"), buffer, offset);
        }

        @Override
        public byte[] decode(final DirectBuffer buffer, final int offset, final int length) {
            return copy(buffer, offset, length);
        }
    }

    private static final class Utf8 implements ValueCodec<String> {
        private static final char REPLACEMENT_CHARACTER = 0xFFFD;

        @Override
        public int encodedLength(final String value) {
            return Checks.utf8Length(Arguments.notNull(value, "value"), "value");
        }

        @Override
        public void encode(final String value, final MutableDirectBuffer buffer, final int offset) {
            final int length = encodedLength(value);
            if (length > ShortText.MAX_LENGTH) {
                putBytes(value.getBytes(StandardCharsets.UTF_8), buffer, offset);
                return;
            }
            checkRoom(length, buffer, offset);
            ShortText.encode(value, buffer, offset);
        }

        @Override
        public String decode(final DirectBuffer buffer, final int offset, final int length) {
            final byte[] bytes = copy(buffer, offset, length);
            final String lenient = new String(bytes, StandardCharsets.UTF_8);
            if (lenient.indexOf(REPLACEMENT_CHARACTER) < 0) {
                return lenient; // nothing was malformed
            }
            try {
                // A new decoder reports what is malformed; String's own would replace it in silence.
                return StandardCharsets.UTF_8
                        .newDecoder()
                        .decode(ByteBuffer.wrap(bytes))
                        .toString();
            } catch (final CharacterCodingException e) {
                throw new CodecException("not UTF-8, length=" + length, e);
            }
        }
    }

    private static void checkRoom(final int length, final MutableDirectBuffer buffer, final int offset) {
        if (!Arguments.notNull(buffer, "buffer").isExpandable()) {
            checkPlace(buffer, offset, length);
        }
    }

    private static final class Int64 implements ValueCodec<Long> {
        @Override
        public int encodedLength(final Long value) {
            Arguments.notNull(value, "value");
            return Long.BYTES;
        }

        @Override
        public void encode(final Long value, final MutableDirectBuffer buffer, final int offset) {
            Arguments.notNull(value, "value");
            checkRoom(Long.BYTES, buffer, offset);
            buffer.putLong(offset, value, ByteOrder.LITTLE_ENDIAN);
        }

        @Override
        public Long decode(final DirectBuffer buffer, final int offset, final int length) {
            checkPlace(buffer, offset, length);
            if (length != Long.BYTES) {
                throw new CodecException("a 64-bit integer has 8 bytes, length=" + length);
            }
            return buffer.getLong(offset, ByteOrder.LITTLE_ENDIAN);
        }
    }

    private static final class Float64 implements ValueCodec<Double> {
        @Override
        public int encodedLength(final Double value) {
            Arguments.notNull(value, "value");
            return Double.BYTES;
        }

        @Override
        public void encode(final Double value, final MutableDirectBuffer buffer, final int offset) {
            Arguments.notNull(value, "value");
            checkRoom(Double.BYTES, buffer, offset);
            buffer.putLong(offset, Double.doubleToRawLongBits(value), ByteOrder.LITTLE_ENDIAN);
        }

        @Override
        public Double decode(final DirectBuffer buffer, final int offset, final int length) {
            checkPlace(buffer, offset, length);
            if (length != Double.BYTES) {
                throw new CodecException("a 64-bit floating-point number has 8 bytes, length=" + length);
            }
            return Double.longBitsToDouble(buffer.getLong(offset, ByteOrder.LITTLE_ENDIAN));
        }
    }

    private static final class Bool implements ValueCodec<Boolean> {
        @Override
        public int encodedLength(final Boolean value) {
            Arguments.notNull(value, "value");
            return 1;
        }

        @Override
        public void encode(final Boolean value, final MutableDirectBuffer buffer, final int offset) {
            Arguments.notNull(value, "value");
            checkRoom(1, buffer, offset);
            buffer.putByte(offset, (byte) (value ? 1 : 0));
        }

        @Override
        public Boolean decode(final DirectBuffer buffer, final int offset, final int length) {
            checkPlace(buffer, offset, length);
            final int number = length == 1 ? buffer.getByte(offset) : -1;
            if (number < 0 || number > 1) {
                throw new CodecException("a boolean is one byte, 0 or 1, length=" + length);
            }
            return number == 1;
        }
    }
}

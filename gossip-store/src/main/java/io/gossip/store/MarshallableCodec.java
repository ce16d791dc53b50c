package io.gossip.store;

import io.gossip.CodecException;
import io.gossip.GossipException;
import io.gossip.InvalidValueException;
import io.gossip.ValueCodec;
import io.gossip.spi.Arguments;
import io.gossip.store.chronicle.ReusedBytes;
import java.util.function.Supplier;
import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.bytes.BytesMarshallable;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Values that write and read themselves through Chronicle Bytes: types with explicit {@code writeMarshallable} and {@code
 * readMarshallable}. No reflection; bytes are those that the type writes. Reads behind the end are errors, and so are bytes
 * left over. The first encode or decode of a process starts Chronicle, which takes some tenths of a second.
 *
 * <p>Chronicle touches memory by {@code sun.misc.Unsafe}. JDK 25 allows that and prints a warning; a later one may
 * need {@code --sun-misc-unsafe-memory-access=allow}. Where the JVM denies it, each encode and decode throws a {@link
 * GossipException} that names this flag. Nothing else of gossip depends on it.
 *
 * <p>Thread-safe if the type's own methods change no shared state. Each thread reuses its buffers, so encoding and {@link
 * #decodeUsing} allocate only what the type's methods do. A write calls {@code writeMarshallable} twice, first for the
 * length, and both calls must write the same bytes.
 *
 * @param <T> type of the value
 */
public final class MarshallableCodec<T extends BytesMarshallable> implements ValueCodec<T> {
    private final Supplier<? extends T> instances;

    private MarshallableCodec(final Supplier<? extends T> instances) {
        this.instances = instances;
    }

    /**
     * {@return the codec}
     *
     * @param instances makes a fresh instance to read into, for example a constructor
     * @param <T> type of the value, which overrides both methods of BytesMarshallable
     * @throws InvalidValueException when it is null
     */
    public static <T extends BytesMarshallable> MarshallableCodec<T> of(final Supplier<? extends T> instances) {
        return new MarshallableCodec<>(Arguments.notNull(instances, "instances"));
    }

    @Override
    public int encodedLength(final T value) {
        final ReusedBytes reused = ReusedBytes.take();
        try {
            return Math.toIntExact(written(value, reused).readRemaining());
        } finally {
            reused.release();
        }
    }

    @Override
    public void encode(final T value, final MutableDirectBuffer buffer, final int offset) {
        Arguments.notNull(buffer, "buffer");
        final ReusedBytes reused = ReusedBytes.take();
        try {
            final Bytes<byte[]> bytes = written(value, reused);
            final int length = Math.toIntExact(bytes.readRemaining());
            if (!buffer.isExpandable()) {
                Arguments.inRange(offset, 0, buffer.capacity() - length, "offset");
            }
            buffer.putBytes(offset, bytes.underlyingObject(), 0, length);
        } finally {
            reused.release();
        }
    }

    private Bytes<byte[]> written(final T value, final ReusedBytes reused) {
        Arguments.notNull(value, "value");
        final Bytes<byte[]> bytes = reused.forWriting();
        try {
            value.writeMarshallable(bytes);
            return bytes;
        } catch (final GossipException e) {
            throw e;
        } catch (final RuntimeException e) {
            throw new InvalidValueException(
                    "cannot encode the value with writeMarshallable, type="
                            + value.getClass().getName(),
                    e);
        }
    }

    @Override
    public T decode(final DirectBuffer buffer, final int offset, final int length) {
        final T value = instances.get();
        if (value == null) {
            throw new CodecException("the supplier returned no instance to decode into, instance=null");
        }
        return decodeUsing(buffer, offset, length, value);
    }

    @Override
    public T decodeUsing(final DirectBuffer buffer, final int offset, final int length, final T value) {
        final int capacity = Arguments.notNull(buffer, "buffer").capacity();
        Arguments.inRange(offset, 0, capacity, "offset");
        Arguments.inRange(length, 0, capacity - offset, "length");
        Arguments.notNull(value, "reused");
        final ReusedBytes reused = ReusedBytes.take();
        try {
            read(value, reused.forReading(buffer, offset, length), length);
            return value;
        } finally {
            reused.release();
        }
    }

    private void read(final T value, final Bytes<byte[]> bytes, final int length) {
        final String type = value.getClass().getName();
        try {
            value.readMarshallable(bytes);
        } catch (final RuntimeException | AssertionError e) {
            throw new CodecException(
                    "cannot decode the bytes with readMarshallable, type=" + type + " length=" + length, e);
        }
        final long left = bytes.readRemaining();
        if (left != 0) {
            throw new CodecException("bytes left over, type=" + type + " length=" + length + " left=" + left);
        }
    }
}

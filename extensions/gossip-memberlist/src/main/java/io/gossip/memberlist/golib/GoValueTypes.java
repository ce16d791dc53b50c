package io.gossip.memberlist.golib;

import io.gossip.StoreKey;
import io.gossip.ValueCodec;
import io.gossip.memberlist.wire.Bytes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Maps this node's values to Go types, according to the codec with which each key was last written. Thread-safe. */
public final class GoValueTypes {
    private final Map<String, ValueCodec<?>> codecs = new ConcurrentHashMap<>();

    /** Records the key's codec. Call this before the value is written. */
    void note(final StoreKey<?> key) {
        codecs.put(key.name(), key.codec());
    }

    /** Returns the value as a {@code String}, {@code Long}, {@code Boolean} or {@link Bytes}. */
    @SuppressWarnings("ReferenceEquality") // the built-in codecs are singletons
    Object toGo(final String key, final byte[] value) {
        final ValueCodec<?> codec = codecs.get(key);
        if (codec == ValueCodec.utf8()) {
            return new String(value, StandardCharsets.UTF_8);
        }
        if (codec == ValueCodec.int64() && value.length == Long.BYTES) {
            return ByteBuffer.wrap(value).order(ByteOrder.LITTLE_ENDIAN).getLong();
        }
        return codec == ValueCodec.bool() && value.length == 1 ? value[0] != 0 : Bytes.of(value);
    }
}

package io.gossip.memberlist.golib;

import io.gossip.StoreKey;
import io.gossip.ValueCodec;
import io.gossip.memberlist.wire.Bytes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** As what own values go to nodes in Go: by the key with which they were written last. Any thread. */
public final class Kinds {
    private final Map<String, ValueCodec<?>> codecs = new ConcurrentHashMap<>();

    /** Must be told before the value is written. */
    void note(final StoreKey<?> key) {
        codecs.put(key.name(), key.codec());
    }

    /** @return text, a number, a boolean, or else bytes */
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

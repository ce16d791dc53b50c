package io.gossip.store;

import io.gossip.InvalidValueException;
import io.gossip.StoreKey;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.agrona.DirectBuffer;

/** One write, which may be invalid. The key and the value hold one byte in each character, so that entries compare by content. */
record ModelEntry(long version, int kind, String key, String value) {
    static ModelEntry purge(final long version, final long floor) {
        final ByteBuffer value = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        return new ModelEntry(
                version, EntryKind.PURGE, "", text(value.putLong(floor).array()));
    }

    /** Returns the floor that a purge states. */
    long purgeFloor() {
        return ByteBuffer.wrap(bytes(value)).order(ByteOrder.LITTLE_ENDIAN).getLong();
    }

    /** Returns what a later write replaces: the entry of the same key, or the previous purge. */
    String slot() {
        return kind == EntryKind.PURGE ? "purge" : ":" + key;
    }

    int encodedLength() {
        return EntryDescriptor.OVERHEAD + key.length() + value.length();
    }

    /** Returns the latest entry of each slot, in the order of their versions. */
    static List<ModelEntry> apply(final List<ModelEntry> entries, final List<ModelEntry> writes) {
        final Map<String, ModelEntry> slots = new LinkedHashMap<>();
        entries.forEach(entry -> slots.put(entry.slot(), entry));
        for (final ModelEntry write : writes) {
            slots.remove(write.slot());
            slots.put(write.slot(), write);
        }
        return new ArrayList<>(slots.values());
    }

    static List<ModelEntry> after(final long version, final List<ModelEntry> entries) {
        return entries.stream().filter(entry -> entry.version > version).toList();
    }

    static int count(final int kind, final List<ModelEntry> entries) {
        return (int) entries.stream().filter(entry -> entry.kind == kind).count();
    }

    static int encodedLength(final List<ModelEntry> entries) {
        return entries.stream().mapToInt(ModelEntry::encodedLength).sum();
    }

    /** Returns the key with these bytes, if an application can create it. */
    static Optional<StoreKey<?>> storeKey(final String key) {
        try {
            final StoreKey<?> created = StoreKey.bytes(new String(bytes(key), StandardCharsets.UTF_8));
            return Arrays.equals(created.toUtf8(), bytes(key)) ? Optional.of(created) : Optional.empty();
        } catch (final InvalidValueException e) {
            return Optional.empty();
        }
    }

    static byte[] bytes(final String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    static String text(final byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    static String text(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return text(bytes);
    }
}

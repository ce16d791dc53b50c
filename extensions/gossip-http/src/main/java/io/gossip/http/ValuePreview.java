package io.gossip.http;

import io.gossip.Gossiper;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.spi.PlainText;
import io.gossip.spi.name.ZoneRecord;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.agrona.DirectBuffer;

/**
 * A preview of the members' values for the status page: the first keys by name, and the start of each value. Both limits shrink in large
 * clusters. Not thread-safe.
 */
final class ValuePreview {
    private static final int MAX_KEYS = 32;
    private static final int MAX_LENGTH = 120;
    private static final int MAX_TOTAL = 1 << 20;
    private static final int MAX_CHARACTER_LENGTH = 4;

    private final Map<NodeId, Map<String, String>> byNode = new HashMap<>();
    private int total;
    private int keysLeftOut;

    /** @param format turns the start of a value into text that is safe to display */
    static ValuePreview read(final Gossiper node, final Function<byte[], String> format) {
        final ValuePreview preview = new ValuePreview();
        int shown = 0;
        for (final String name : new TreeSet<>(node.storeKeys())) {
            if (ModuleTables.ownsKey(name)) {
                // Shown in a separate table.
                continue;
            }
            if (shown == MAX_KEYS || preview.total >= MAX_TOTAL) {
                preview.keysLeftOut++;
            } else {
                shown++;
                node.forEachValue(
                        StoreKey.bytes(name),
                        (id, counter, nonce, version, buffer, offset, length) ->
                                preview.add(id, name, text(format, buffer, offset, length)));
            }
        }
        return preview;
    }

    private static String text(
            final Function<byte[], String> format, final DirectBuffer buffer, final int offset, final int length) {
        final int shown = length <= MAX_LENGTH ? length : cut(buffer, offset);
        final byte[] bytes = new byte[shown];
        buffer.getBytes(offset, bytes);
        return format.apply(bytes) + (shown < length ? "…" : "");
    }

    private void add(final NodeId node, final String key, final String text) {
        total += key.length() + text.length();
        // Services use the same label.
        final String name = key.equals(ZoneRecord.KEY.name()) ? "zone" : PlainText.of(key);
        byNode.computeIfAbsent(node, id -> new TreeMap<>()).put(name, text);
    }

    /** Returns the greatest length within the limit that does not split a UTF-8 character. */
    private static int cut(final DirectBuffer buffer, final int offset) {
        int length = MAX_LENGTH;
        while (length > MAX_LENGTH - MAX_CHARACTER_LENGTH && (buffer.getByte(offset + length) & 0xC0) == 0x80) {
            length--;
        }
        return length;
    }

    /** Returns a member's values, sorted by key. */
    Map<String, String> of(final NodeId node) {
        return byNode.getOrDefault(node, Map.of());
    }

    /** Returns the number of omitted keys. */
    int keysLeftOut() {
        return keysLeftOut;
    }
}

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
import org.agrona.DirectBuffer;

/**
 * What members say of themselves, cut down to what a page can show: of so many keys the first by name, of each value its beginning, and
 * less of both where there are very many members. One thread.
 */
final class SaidValues {
    private static final int MAX_KEYS = 32;
    private static final int MAX_LENGTH = 120;
    private static final int MAX_TOTAL = 1 << 20;
    private static final int LONGEST_CHARACTER = 4;

    private final Map<NodeId, Map<String, String>> byNode = new HashMap<>();
    private int total;
    private int keysLeftOut;

    static SaidValues read(final Gossiper node) {
        final SaidValues said = new SaidValues();
        int shown = 0;
        for (final String name : new TreeSet<>(node.storeKeys())) {
            if (ModuleTables.ownsKey(name)) {
                // Has a place of its own.
                continue;
            }
            if (shown == MAX_KEYS || said.total >= MAX_TOTAL) {
                said.keysLeftOut++;
            } else {
                shown++;
                node.forEachValue(
                        StoreKey.bytes(name),
                        (id, counter, nonce, version, buffer, offset, length) ->
                                said.add(id, name, buffer, offset, length));
            }
        }
        return said;
    }

    private void add(
            final NodeId node, final String key, final DirectBuffer buffer, final int offset, final int length) {
        final int shown = length <= MAX_LENGTH ? length : cut(buffer, offset);
        final byte[] bytes = new byte[shown];
        buffer.getBytes(offset, bytes);
        final String text = PlainText.of(bytes) + (shown < length ? "…" : "");
        total += key.length() + text.length();
        // As services call theirs.
        final String name = key.equals(ZoneRecord.KEY.name()) ? "zone" : PlainText.of(key);
        byNode.computeIfAbsent(node, id -> new TreeMap<>()).put(name, text);
    }

    /** @return the longest length that is no more than allowed, and not in the middle of a character of UTF-8 */
    private static int cut(final DirectBuffer buffer, final int offset) {
        int length = MAX_LENGTH;
        while (length > MAX_LENGTH - LONGEST_CHARACTER && (buffer.getByte(offset + length) & 0xC0) == 0x80) {
            length--;
        }
        return length;
    }

    /** @return by key, in the order of keys */
    Map<String, String> of(final NodeId node) {
        return byNode.getOrDefault(node, Map.of());
    }

    /** @return how many keys there was no room for */
    int keysLeftOut() {
        return keysLeftOut;
    }
}

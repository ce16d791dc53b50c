package io.gossip.memberlist.serf;

import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.MsgPackReader;
import io.gossip.memberlist.wire.MsgPackWriter;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Encodes serf tags as member metadata: the byte {@code ff} and a map of strings. Metadata without that byte is the tag {@code role}. */
public final class Tags {
    private static final int MAGIC = 0xFF;

    private Tags() {}

    public static Bytes encode(final Map<String, String> tags) {
        final MsgPackWriter out = new MsgPackWriter().type(MAGIC).map(tags.size());
        new TreeMap<>(tags).forEach((name, value) -> out.text(name).text(value));
        return out.toBytes();
    }

    /** Returns the tags, or an empty map if the metadata is malformed. */
    public static SortedMap<String, String> decode(final Bytes meta) {
        final SortedMap<String, String> tags = new TreeMap<>();
        if (meta.isEmpty()) {
            return tags;
        }
        if ((meta.byteAt(0) & 0xFF) != MAGIC) {
            tags.put("role", meta.toText());
            return tags;
        }
        final MsgPackReader in = new MsgPackReader(meta, 1);
        for (long left = in.readMap(); left > 0 && in.isValid(); left--) {
            tags.put(in.readText(), in.readText());
        }
        return in.isValid() ? tags : new TreeMap<>();
    }
}

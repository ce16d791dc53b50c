package io.gossip.memberlist.serf;

import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.MsgPackReader;
import io.gossip.memberlist.wire.MsgPackWriter;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The tags of a member, which are its meta: {@code ff}, then a map of texts. Without {@code ff} the whole is the value of the tag {@code role}. */
public final class Tags {
    private static final int MAGIC = 0xFF;

    private Tags() {}

    public static Bytes encode(final Map<String, String> tags) {
        final MsgPackWriter out = new MsgPackWriter().type(MAGIC).map(tags.size());
        new TreeMap<>(tags).forEach((name, value) -> out.text(name).text(value));
        return out.toBytes();
    }

    /** @return the tags; none where there is nothing that can be read */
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
        for (long left = in.readMap(); left > 0 && in.isWhole(); left--) {
            tags.put(in.readText(), in.readText());
        }
        return in.isWhole() ? tags : new TreeMap<>();
    }
}

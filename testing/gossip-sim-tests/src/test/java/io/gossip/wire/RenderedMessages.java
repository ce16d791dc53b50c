package io.gossip.wire;

import io.gossip.store.KeyedHash;
import java.util.List;

/**
 * What a decoder makes of a packet, in words that the builds of all schemas share: each message as text, with all
 * content, but not which schema it came in.
 */
public record RenderedMessages(String verdict, List<String> messages, long unknownTemplates) {
    public static final KeyedHash HASH = KeyedHash.of("orders", "v1");
    public static final long CLUSTER = 77;
}

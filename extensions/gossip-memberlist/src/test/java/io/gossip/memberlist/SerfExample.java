package io.gossip.memberlist;

import io.gossip.NodeAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The Java of docs/memberlist.md; {@link DocsTest} runs it and compares the two. */
final class SerfExample {
    private SerfExample() {}

    static Map<String, byte[]> takePart(
            final String bind, final NodeAddress seed, final byte[] version, final SerfListener listener)
            throws Exception {
        final MemberlistConfig config =
                MemberlistConfig.builder().name("jvm-1").bind(bind).build();
        try (SerfNode node = SerfNode.start(config, Map.of("role", "billing"), listener)) {
            node.join(List.of(seed));
            node.sendEvent("deploy", version, false);
            final Map<String, byte[]> answers =
                    node.query("load", new byte[0], Duration.ofSeconds(1)).get();
            node.leave();
            return answers;
        }
    }
}

package io.gossip.memberlist;

import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.Set;

/** The listener of docs/memberlist.md, which broadcasts each new message again. */
final class Relay implements MessageListener {
    private final Set<ByteBuffer> seen = new LinkedHashSet<>();
    private volatile MemberlistNode node;

    static MemberlistNode start(final MemberlistConfig config) {
        final Relay relay = new Relay();
        relay.node = MemberlistNode.start(config, new byte[0], relay);
        return relay.node;
    }

    @Override
    public void onMessage(final byte[] message) {
        // Alertmanager sends longer messages to every member itself.
        if (node != null && message.length <= 1_024 && seen.add(ByteBuffer.wrap(message))) {
            node.broadcast(message);
            if (seen.size() > 10_000) {
                seen.remove(seen.iterator().next());
            }
        }
    }
}

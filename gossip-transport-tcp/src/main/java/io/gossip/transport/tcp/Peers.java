package io.gossip.transport.tcp;

import io.gossip.NodeAddress;
import io.gossip.core.net.tcp.Handshake;
import java.util.Set;

/** The addresses that all connections need: this node's own, and those of the other members. Any other peer is unknown. */
final class Peers {
    NodeAddress self;
    Set<NodeAddress> members = Set.of();
    /** The address that the sender of the packet being handled has stated. Null outside a poll. */
    NodeAddress senderOrNull;

    Peers(final NodeAddress self) {
        this.self = self;
    }

    boolean isMember(final NodeAddress address) {
        return members.contains(address);
    }

    Handshake newHandshake(final Greeting.Kind kind) {
        return new Greeting(kind, self).newHandshake();
    }
}

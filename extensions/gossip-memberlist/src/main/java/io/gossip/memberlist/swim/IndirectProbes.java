package io.gossip.memberlist.swim;

import io.gossip.memberlist.wire.SwimEndpoint;
import io.gossip.memberlist.wire.SwimMessage.Ack;
import io.gossip.memberlist.wire.SwimMessage.IndirectPing;
import io.gossip.memberlist.wire.SwimMessage.Nack;
import io.gossip.memberlist.wire.SwimMessage.Ping;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/** Performs indirect probes on behalf of other members. */
final class IndirectProbes {
    private static final int MAX_RELAYS = 1_024;

    private record Relay(SwimEndpoint requester, long sequence, boolean nack, long deadlineNs) {}

    private final SwimSettings settings;
    private final SwimMember self;
    private final SwimOutbox outbox;
    /** Keyed by the sequence number of this member's ping, oldest first. */
    private final Map<Long, Relay> relays = new LinkedHashMap<>();

    IndirectProbes(final SwimSettings settings, final SwimMember self, final SwimOutbox outbox) {
        this.settings = settings;
        this.self = self;
        this.outbox = outbox;
    }

    void onIndirectPing(final IndirectPing request, final SwimEndpoint requester, final long nowNs) {
        if (!request.target().isUsable() || relays.size() >= MAX_RELAYS) {
            return;
        }
        final long sequence = outbox.nextSequence();
        relays.put(
                sequence, new Relay(requester, request.sequence(), request.nack(), nowNs + settings.probeTimeoutNs()));
        outbox.send(request.target(), new Ping(sequence, request.node(), self.endpoint(), self.name()));
    }

    void onAck(final Ack ack) {
        final Relay relay = relays.remove(ack.sequence());
        if (relay != null) {
            outbox.send(relay.requester, new Ack(relay.sequence, ack.payload()));
        }
    }

    long deadlineNs() {
        return relays.isEmpty() ? Long.MAX_VALUE : relays.values().iterator().next().deadlineNs;
    }

    void run(final long nowNs) {
        for (final Iterator<Relay> all = relays.values().iterator(); all.hasNext(); ) {
            final Relay relay = all.next();
            if (relay.deadlineNs > nowNs) {
                return;
            }
            all.remove();
            if (relay.nack) {
                outbox.send(relay.requester, new Nack(relay.sequence));
            }
        }
    }
}

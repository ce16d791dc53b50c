package io.gossip.core.flow;

import io.gossip.core.membership.LinkTracker;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Attributes a delay either to one peer or to a link that several share. A shared queue is first in, first out. So if a later packet
 * to another peer has been acknowledged on time, it has <em>overtaken</em> the late one, and the delay lies on that peer's own path.
 * Only peers that were late or received a bulk transfer have a {@link PeerFlow}. Not thread-safe.
 */
public final class PeerFlows {
    /** The state that was used least recently is dropped first. */
    private static final int MAX_PEERS = 256;

    /** The latest packet that was acknowledged on time. */
    private static final class TimelyPacket {
        LinkTracker link;
        long sentNs = Long.MIN_VALUE;

        boolean hasOvertaken(final LinkTracker other, final long otherSentNs) {
            return link != other && sentNs >= otherSentNs;
        }
    }

    private final Map<LinkTracker, PeerFlow> flows = new LinkedHashMap<>(16, 0.75f, true);
    private final TimelyPacket local = new TimelyPacket();
    private final TimelyPacket remote = new TimelyPacket();

    PeerFlows() {}

    /** Adds a round trip, and returns whether it shows congestion that concerns only this peer. */
    boolean onSample(final LinkTracker link, final long roundTripNs, final long nowNs) {
        final long sentNs = nowNs - roundTripNs;
        final long baseNs = link.baseRoundTripNs();
        // The jitter of a path grows with its length.
        if (roundTripNs - baseNs > Math.min(LinkTracker.LATE_NS, CongestionController.LATE_NS + 2 * baseNs)) {
            return onLate(link, sentNs, nowNs);
        }
        final TimelyPacket timely = link.isNear() ? local : remote;
        if (!CongestionWindow.isDelayed(roundTripNs, baseNs) && sentNs > timely.sentNs) {
            timely.link = link;
            timely.sentNs = sentNs;
        }
        final PeerFlow flow = find(link);
        if (flow != null) {
            flow.onSample(false, sentNs, nowNs);
        }
        return false;
    }

    boolean onLate(final LinkTracker link, final long sentNs, final long nowNs) {
        final boolean isOvertaken = local.hasOvertaken(link, sentNs) || remote.hasOvertaken(link, sentNs);
        if (isOvertaken || isThrottled(link, nowNs)) {
            of(link).onSample(true, sentNs, nowNs);
        }
        return isOvertaken && isThrottled(link, nowNs);
    }

    /** {@return whether a packet has been overtaken by one to another peer that shares its congestion window} */
    public boolean isOvertaken(final LinkTracker link, final long sentNs) {
        return (link.isNear() ? local : remote).hasOvertaken(link, sentNs + 1);
    }

    /** {@return whether the peer cannot keep up, so that its broadcasts are combined and it should not forward any} */
    public boolean isThrottled(final LinkTracker link, final long nowNs) {
        final PeerFlow flow = find(link);
        return flow != null && flow.isThrottled(nowNs);
    }

    private PeerFlow find(final LinkTracker link) {
        return flows.isEmpty() ? null : flows.get(link);
    }

    /** {@return the state of the peer, which is created if necessary} */
    public PeerFlow of(final LinkTracker link) {
        PeerFlow flow = find(link);
        if (flow == null) {
            if (flows.size() == MAX_PEERS) {
                flows.remove(flows.keySet().iterator().next());
            }
            flow = new PeerFlow();
            flows.put(link, flow);
        }
        return flow;
    }
}

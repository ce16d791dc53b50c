package io.gossip.transport.aeron;

import io.aeron.Image;
import io.gossip.NodeAddress;
import io.gossip.spi.Lane;
import io.gossip.transport.aeron.message.ControlDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The leases that a receiver has granted to the {@linkplain WidePublication wide publications} of its peers. Not thread-safe. */
final class WideGrants {
    /** A grant outlasts the sender's lease, and also the mapping of an image that has ended. */
    private static final long RETENTION_NS = WidePublication.LEASE_NS + TimeUnit.SECONDS.toNanos(1);

    // Progress is reported after this many bytes or this much time.
    private static final int REPORT_LENGTH = 8 << 10;
    private static final long REPORT_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final AeronEndpoint endpoint;
    private final WideBudget budget;
    private final List<Grant> grants = new ArrayList<>();

    private static final class Grant {
        final NodeAddress sender;
        final int sessionId;
        long expiresNs;
        long position;
        long reportedPosition;
        long reportedNs;
        boolean hasImage;
        boolean isReplyDue;

        Grant(final NodeAddress sender, final int sessionId) {
            this.sender = sender;
            this.sessionId = sessionId;
        }
    }

    WideGrants(final AeronEndpoint endpoint, final WideBudget budget) {
        this.endpoint = endpoint;
        this.budget = budget;
    }

    /** Grants or renews a lease if the budget allows it. A refused request gets no reply. */
    void onRequest(final NodeAddress sender, final int sessionId, final long nowNs) {
        Grant grant = null;
        int pending = 0;
        for (int i = 0; i < grants.size(); i++) {
            grant = grants.get(i).sessionId == sessionId ? grants.get(i) : grant;
            pending += grants.get(i).hasImage ? 0 : 1;
        }
        if (grant == null && budget.admits(grants.size(), pending)) {
            grant = new Grant(sender, sessionId);
            grants.add(grant);
        }
        if (grant != null && !budget.isExhausted()) {
            grant.expiresNs = nowNs + RETENTION_NS;
            grant.isReplyDue = true;
        }
    }

    /** A position is reported only when it has just been reached, because a late report would look like a queue on the link. */
    private static void reportProgress(
            final Grant grant, final long position, final OutgoingLane packets, final long nowNs) {
        final boolean isDue =
                position - grant.reportedPosition >= REPORT_LENGTH || nowNs - grant.reportedNs >= REPORT_INTERVAL_NS;
        if (position > grant.position && isDue) {
            packets.trySendControl(grant.sender, ControlDescriptor.PROGRESS, grant.sessionId, position, nowNs);
            grant.reportedPosition = position;
            grant.reportedNs = nowNs;
        }
        grant.position = position;
    }

    /** Answers requests, reports new images and progress to their senders, and removes expired grants. */
    void work(final OutgoingLane packets, final long nowNs) {
        for (int i = grants.size() - 1; i >= 0; i--) {
            final Grant grant = grants.get(i);
            final Image image = endpoint.ofNetwork(Lane.RELIABLE).imageBySessionId(grant.sessionId);
            if (image != null) {
                grant.expiresNs = nowNs + RETENTION_NS;
                grant.isReplyDue |= !grant.hasImage;
                reportProgress(grant, image.position(), packets, nowNs);
            }
            grant.hasImage = image != null;
            if (nowNs >= grant.expiresNs) {
                grants.remove(i);
            } else if (grant.isReplyDue) {
                final long position = image == null ? ControlDescriptor.NO_IMAGE : image.position();
                // Requests are not authenticated, so a reply waits until the node itself has a publication to the
                // sender.
                grant.isReplyDue = !packets.trySendControl(
                        grant.sender, ControlDescriptor.GRANT, grant.sessionId, position, nowNs);
            }
        }
    }
}

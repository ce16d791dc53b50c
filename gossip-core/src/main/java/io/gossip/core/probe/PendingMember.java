package io.gossip.core.probe;

import io.gossip.NodeAddress;
import io.gossip.core.wire.JoinRequest;
import io.gossip.core.wire.MemberClaim;
import java.util.Optional;

/**
 * A joining, returning or moving member whose address has not been validated yet.
 *
 * @param claim its id, incarnation and advertised address
 * @param join its join request, or empty if it has sent none
 * @param seenAt the source address of its packet, or the advertised address if it is known only from gossip
 */
public record PendingMember(MemberClaim claim, Optional<JoinRequest> join, NodeAddress seenAt) {
    /** Creates an entry for a member that is known only from gossip. */
    public static PendingMember of(final MemberClaim claim) {
        return new PendingMember(claim, Optional.empty(), claim.address());
    }

    /** Creates an entry for a member whose packets come from an address to which its host name does not resolve. */
    public static PendingMember moved(final MemberClaim claim, final NodeAddress seenAt) {
        return new PendingMember(claim, Optional.empty(), seenAt);
    }

    /** Returns whether both have the same generation and advertised address. */
    boolean isSameAs(final PendingMember other) {
        return claim.incarnation().generation().equals(other.claim.incarnation().generation())
                && claim.address().equals(other.claim.address());
    }

    /** Returns the newer entry, with this entry's join request and source if only this one has a request. */
    PendingMember with(final PendingMember other) {
        return other.join.isPresent() || join.isEmpty() ? other : new PendingMember(other.claim, join, seenAt);
    }
}

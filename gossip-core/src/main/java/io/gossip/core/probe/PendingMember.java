package io.gossip.core.probe;

import io.gossip.NodeAddress;
import io.gossip.core.wire.JoinRequest;
import io.gossip.core.wire.MemberClaim;
import java.util.Optional;

/**
 * Somebody who would become present, or move, if what is said of it were believed.
 *
 * @param claim who, in which life, and where it is to be reached
 * @param join its own word, where that is how it came; empty when others speak of it
 * @param seenAt where it was heard from; where the claim leads when others speak of it
 */
public record PendingMember(MemberClaim claim, Optional<JoinRequest> join, NodeAddress seenAt) {
    /** @return somebody of whom others speak */
    public static PendingMember of(final MemberClaim claim) {
        return new PendingMember(claim, Optional.empty(), claim.address());
    }

    /** @return a member that is heard from where its name does not lead */
    public static PendingMember moved(final MemberClaim claim, final NodeAddress seenAt) {
        return new PendingMember(claim, Optional.empty(), seenAt);
    }

    /** @return whether both are about the same life at the same place */
    boolean isSameAs(final PendingMember other) {
        return claim.incarnation().generation().equals(other.claim.incarnation().generation())
                && claim.address().equals(other.claim.address());
    }

    /** @return this one, or what is known of both when the other came by a join and this did not */
    PendingMember with(final PendingMember other) {
        return other.join.isPresent() || join.isEmpty() ? other : new PendingMember(other.claim, join, seenAt);
    }
}

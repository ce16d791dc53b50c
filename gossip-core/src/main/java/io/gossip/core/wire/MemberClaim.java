package io.gossip.core.wire;

import io.gossip.Incarnation;
import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import java.util.concurrent.TimeUnit;

/**
 * What the sender holds of a member, in the member's own words.
 *
 * @param state what is claimed
 * @param id the member
 * @param idHash keyed hash of the id; not on the wire, computed by the receiver
 * @param address where it is reached, with a port from 1
 * @param incarnation what the claim counts against
 * @param accuser suspect and dead: hash of who failed to reach it first; 0 when there is none
 * @param hearsay from a state exchange, so no independent confirmation
 * @param ageMs dead and left: a lower bound of the time since the member departed, up to {@link #MAX_AGE_MS}; 0 if it is unknown
 */
public record MemberClaim(
        MemberState state,
        NodeId id,
        long idHash,
        NodeAddress address,
        Incarnation incarnation,
        long accuser,
        boolean hearsay,
        long ageMs) {
    /** The highest age that the wire carries, about 49 days. */
    public static final long MAX_AGE_MS = 0xFFFF_FFFEL;

    /** @throws InvalidValueException when a part is null or the port is 0, which nobody can send to */
    public MemberClaim {
        if (state == null || id == null || address == null || incarnation == null) {
            throw new InvalidValueException("must not be null, state=" + state + " id=" + id + " address=" + address
                    + " incarnation=" + incarnation);
        }
        if (address.port() == 0) {
            throw new InvalidValueException("a member must be reachable, id=" + id + " address=" + address);
        }
    }

    /** Creates a claim without an age. */
    public MemberClaim(
            final MemberState state,
            final NodeId id,
            final long idHash,
            final NodeAddress address,
            final Incarnation incarnation,
            final long accuser,
            final boolean hearsay) {
        this(state, id, idHash, address, incarnation, accuser, hearsay, 0);
    }

    /** Returns a copy with the given age, rounded down. */
    public MemberClaim withAge(final long ageNs) {
        final long ms = Math.max(0, Math.min(MAX_AGE_MS, TimeUnit.NANOSECONDS.toMillis(ageNs)));
        return new MemberClaim(state, id, idHash, address, incarnation, accuser, hearsay, ms);
    }

    /** Returns the age in nanoseconds. */
    public long ageNs() {
        return TimeUnit.MILLISECONDS.toNanos(ageMs);
    }

    /** Returns whether the member has left by itself, as opposed to being forgotten by another node. */
    public boolean isGracefulLeave() {
        return state == MemberState.LEFT && accuser == 0;
    }
}

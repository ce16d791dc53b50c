package io.gossip.memberlist.swim;

import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.SwimEndpoint;
import io.gossip.memberlist.wire.SwimMemberState;
import io.gossip.memberlist.wire.SwimMessage.Alive;

/** The mutable local state of one member. Only {@link SwimMembership} changes it. */
public final class SwimMember {
    private static final int HIGHEST_VERSION_AT = 1;

    private final String name;
    private SwimEndpoint endpoint = SwimEndpoint.NONE;
    private Bytes meta = Bytes.EMPTY;
    private Bytes versions = Bytes.EMPTY;
    private long incarnation;
    private MemberStatus status = MemberStatus.DEAD;
    private long sinceNs;
    private SwimSuspicion suspicion;

    SwimMember(final String name) {
        this.name = name;
    }

    public String name() {
        return name;
    }

    public SwimEndpoint endpoint() {
        return endpoint;
    }

    /** Returns the metadata of the member's {@link Layer}. */
    public Bytes meta() {
        return meta;
    }

    public MemberStatus status() {
        return status;
    }

    long incarnation() {
        return incarnation;
    }

    /** Returns the time of the last status change. */
    long sinceNs() {
        return sinceNs;
    }

    /** Returns the suspicion timer, or null if the member is not suspected. */
    SwimSuspicion suspicion() {
        return suspicion;
    }

    boolean speaks(final int protocolVersion) {
        return versions.length() > HIGHEST_VERSION_AT && versions.byteAt(HIGHEST_VERSION_AT) >= protocolVersion;
    }

    /** Returns whether the member has been gone for so long that it receives no gossip and its name can be reused. */
    boolean isGoneForGood(final long nowNs) {
        return status.isGone() && nowNs - sinceNs > SwimSettings.DEAD_FOR_GOOD_NS;
    }

    void take(final Alive alive) {
        endpoint = alive.endpoint();
        meta = alive.meta();
        versions = alive.versions();
        incarnation = alive.incarnation();
    }

    void setIncarnation(final long value) {
        incarnation = value;
    }

    void setStatus(final MemberStatus value, final long nowNs) {
        sinceNs = status == value ? sinceNs : nowNs;
        status = value;
        suspicion = null;
    }

    void suspect(final SwimSuspicion value, final long nowNs) {
        setStatus(MemberStatus.SUSPECT, nowNs);
        suspicion = value;
    }

    Alive toAlive() {
        return new Alive(incarnation, name, endpoint, meta, versions);
    }

    SwimMemberState toState() {
        return new SwimMemberState(name, endpoint, meta, incarnation, status.code(), versions);
    }

    @Override
    public String toString() {
        return name + "=" + status + "#" + incarnation;
    }
}

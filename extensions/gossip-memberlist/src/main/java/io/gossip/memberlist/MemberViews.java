package io.gossip.memberlist;

import io.gossip.memberlist.ClusterMember.Status;
import io.gossip.memberlist.serf.Tags;
import io.gossip.memberlist.swim.SwimMember;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.TreeMap;

/** Creates the public snapshots of members, and calls listeners safely. */
final class MemberViews {
    private static final Logger LOGGER = System.getLogger("io.gossip.memberlist");

    private MemberViews() {}

    static ClusterMember plain(final SwimMember member) {
        return new ClusterMember(
                member.name(), Endpoints.toAddress(member.endpoint()), status(member), member.meta(), new TreeMap<>());
    }

    /** Returns the snapshot of a serf member. {@code left} distinguishes a graceful leave from a failure. */
    static ClusterMember tagged(final SwimMember member, final boolean left) {
        return new ClusterMember(
                member.name(),
                Endpoints.toAddress(member.endpoint()),
                member.status().isGone() ? (left ? Status.LEFT : Status.FAILED) : status(member),
                member.meta(),
                Tags.decode(member.meta()));
    }

    private static Status status(final SwimMember member) {
        return switch (member.status()) {
            case ALIVE -> Status.ALIVE;
            case SUSPECT -> Status.SUSPECT;
            case DEAD -> Status.FAILED;
            case LEFT -> Status.LEFT;
        };
    }

    /** Calls a listener and logs anything that it throws. */
    static void callListener(final Runnable call) {
        try {
            call.run();
        } catch (final Throwable e) {
            LOGGER.log(Level.WARNING, "a listener has thrown an exception, and missed an event", e);
        }
    }
}

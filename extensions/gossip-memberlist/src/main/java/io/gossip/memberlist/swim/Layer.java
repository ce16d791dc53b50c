package io.gossip.memberlist.swim;

import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.SwimMessage.PushPull;

/** What is built on the membership: tells what the others get to know, and hears what they say. Called by the thread that drives the member. */
public interface Layer {
    /** The member begins. */
    default void onStart(final SwimNode node) {}

    /** @return lowest, highest and current version of this layer; whoever has others is not let in */
    default Bytes versions() {
        return Bytes.of(new byte[3]);
    }

    /** @return what this member tells of itself, at most 512 bytes */
    default Bytes meta() {
        return Bytes.EMPTY;
    }

    /** @return why somebody with such a meta may be no member, in words; null when it may */
    default String refusalOrNull(final Bytes theirs) {
        return null;
    }

    /** A member is there that was not, or not any more. */
    default void onJoin(final SwimMember member) {}

    /** A member has another meta or another address. */
    default void onUpdate(final SwimMember member) {}

    /** A member has failed or left; its status says which. */
    default void onLeave(final SwimMember member) {}

    /** Somebody has sent a message, perhaps not for the first time. */
    default void onMessage(final Bytes body, final long nowNs) {}

    /** @return what goes with a state exchange */
    default Bytes localState(final boolean join) {
        return Bytes.EMPTY;
    }

    /** Hears what came with a state exchange, whose members were taken over where they could be. */
    default void onRemoteState(final PushPull state) {}

    /** @return when to call {@link #run} at the latest */
    default long deadlineNs() {
        return Long.MAX_VALUE;
    }

    /** Does what is due. */
    default void run(final long nowNs) {}

    /** The member has ended, and hears nothing more. */
    default void onStop() {}

    /** This member is about to leave: the last moment to say so in messages of this layer. */
    default void onLeaving() {}
}

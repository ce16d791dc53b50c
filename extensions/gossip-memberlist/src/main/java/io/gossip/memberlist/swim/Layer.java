package io.gossip.memberlist.swim;

import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.SwimMessage.PushPull;

/** A protocol on top of SWIM membership, like a delegate in memberlist. All methods are called on the protocol thread. */
public interface Layer {
    /** Called when the node starts. */
    default void onStart(final SwimNode node) {}

    /** Returns the lowest, highest and current version of this layer. Members with incompatible versions are refused. */
    default Bytes versions() {
        return Bytes.of(new byte[3]);
    }

    /** Returns this member's metadata, at most 512 bytes. */
    default Bytes meta() {
        return Bytes.EMPTY;
    }

    /** Returns the reason to refuse a member with the given metadata, or null to accept it. */
    default String refusalOrNull(final Bytes theirs) {
        return null;
    }

    /** Called before {@link #onJoin} if the member had failed or left. */
    default void onReturn(final SwimMember member) {}

    /** Called when a member joins or returns. */
    default void onJoin(final SwimMember member) {}

    /** Called when a member's metadata or address changes. */
    default void onUpdate(final SwimMember member) {}

    /** Called when a member fails or leaves, as its status shows. */
    default void onLeave(final SwimMember member) {}

    /** Returns whether the member is gone and was removed on purpose. Its address may now belong to another cluster. */
    default boolean isRemoved(final SwimMember member) {
        return false;
    }

    /** Called for a user message, which may be a duplicate. */
    default void onMessage(final Bytes body, final long nowNs) {}

    /** Returns the user state for a push/pull exchange. */
    default Bytes localState(final boolean join) {
        return Bytes.EMPTY;
    }

    /** Called before {@link #onRemoteState} with the state of each unknown seed of a join that began while this member was alone. */
    default void onFirstJoin(final PushPull state) {}

    /** Called with a peer's state, after its members have been merged. */
    default void onRemoteState(final PushPull state) {}

    /** Returns the latest time at which {@link #run} must be called. */
    default long deadlineNs() {
        return Long.MAX_VALUE;
    }

    /** Runs the timers that are due. */
    default void run(final long nowNs) {}

    /** Called last, when the node has stopped. */
    default void onStop() {}

    /** Called before a graceful leave, while the layer can still broadcast. */
    default void onLeaving() {}
}

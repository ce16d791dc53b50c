package io.gossip.core.node;

import io.gossip.ClusterView;
import io.gossip.NodeId;
import io.gossip.spi.annotation.Internal;
import java.util.Set;
import java.util.function.Supplier;

/** Hears of values of shown peers under keys that it names. */
public interface KeyListener {
    /** Wants nothing. */
    KeyListener NONE = new KeyListener() {
        @Override
        public Set<String> keys() {
            return Set.of();
        }

        @Override
        public void onValues(final OwnerValues values) {
            // There are no keys.
        }
    };

    /** {@return whose values are told; asked at each publish of a peer, by any thread, so it must cost nothing} */
    Set<String> keys();

    /**
     * Another version of a peer is visible, or it is shown from now on, or not shown any more. On the thread that merges; must
     * not throw.
     *
     * @param values all there are now under the keys
     */
    void onValues(OwnerValues values);

    /** {@return whether this wants {@link #onChanges} where possible; otherwise it gets {@link #onValues} only} */
    default boolean wantsChanges() {
        return false;
    }

    /**
     * Reports a publish of a peer that wrote or deleted some of the keys, within the generation reported before. Publishes
     * that touch none of the keys are not reported. Called on the merging thread; must not throw.
     *
     * @param changes only the values and tombstones that this publish brought under the keys
     */
    default void onChanges(final OwnerValues changes) {}

    /** Reports that this node has written, deleted or expired keys. Called on any thread; must be quick and must not throw. */
    default void onOwnWrite() {}

    /**
     * Reports a change of a peer's record, whatever its keys and its status. Called during the merge, so it must neither throw nor call
     * application code. {@link #onReported} follows.
     *
     * @param owner the peer
     * @param fromVersionExclusive the version to which entries were added, or 0 if the record may have been replaced or removed
     */
    default void onRecordChanged(final NodeId owner, final long fromVersionExclusive) {}

    /**
     * Reports that a peer's status or generation may have changed, or that its record was removed. The rules of {@link #onRecordChanged}
     * apply, and by default this calls it with version 0.
     *
     * @param member the peer
     */
    default void onMemberChanged(final NodeId member) {
        onRecordChanged(member, 0);
    }

    /** Reports that events or values may have gone unreported because the heap was full. {@link #onReported} follows. */
    default void onReportsLost() {}

    /**
     * Ends a group of reports, all of which the store and the view now show. Called after each duty cycle or, while the node is not
     * running, on the thread that made a change. Must not throw.
     *
     * @param haveMembersChanged whether the status or generation of a member may have changed
     * @param hasDeclarationChanged whether the application has declared members or statuses
     */
    default void onReported(final boolean haveMembersChanged, final boolean hasDeclarationChanged) {}

    /**
     * Follows {@link #onReported} on a running node, so that the views which subscriptions have read can be compared with the events.
     *
     * @param view returns the view whose statuses have been reported, or null if further reports are due
     * @param inQuorum the verdict on the quorum that was reported last
     * @hidden
     */
    @Internal
    @SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
    default void checkSnapshots(final Supplier<ClusterView> view, final boolean inQuorum) {}
}

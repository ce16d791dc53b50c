package io.gossip.core.node;

import java.util.Set;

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

    /** This node's own values are others now. On the thread that wrote them; must cost next to nothing, and not throw. */
    default void onOwnWrite() {}
}

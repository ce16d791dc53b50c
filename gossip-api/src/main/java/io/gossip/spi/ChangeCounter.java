package io.gossip.spi;

import io.gossip.spi.annotation.Internal;

/**
 * Implemented by the subscription of a watch, so that a cache of its values can tell that it is stale before the listener has run.
 *
 * @hidden
 */
@Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
public interface ChangeCounter {
    /**
     * Returns a number that rises when the watched values may have changed. It does so after reads show the change, and before the node
     * reports that or a later change to any listener. Thread-safe, and allocates nothing.
     */
    long changeCount();

    /**
     * From now on, also calls the listener when the watched values are the same, but a member or any member's value of the key may have
     * changed. That serves a listener that reads the store itself, and so may have seen a change that has since been undone.
     *
     * @return false if this subscription cannot do that
     */
    default boolean tryReportEveryChange() {
        return false;
    }
}

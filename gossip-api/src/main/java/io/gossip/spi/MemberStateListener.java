package io.gossip.spi;

import io.gossip.GossipListener;

/**
 * A listener of an extension module that also follows the state of members for which there is no event, such as {@link
 * ModuleSupport#isFailureUnconfirmed}. It is subscribed like any other {@link GossipListener}.
 */
public interface MemberStateListener extends GossipListener {
    /**
     * Called when the state of a member may have changed, after the node shows the change. Calls are serial with those of {@link #onEvent}
     * and follow the queued events. Changes that happen while the listener is busy are combined into one call.
     */
    void onMemberStateChanged();
}

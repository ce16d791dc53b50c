package io.gossip.memberlist;

import java.util.List;
import java.util.Optional;

/** Called when members come or go, and for events and queries. As {@link MemberListener}. */
public interface SerfListener extends MemberListener {
    /**
     * A member has sent an event to all.
     *
     * @param name of the event
     * @param payload its own to keep
     */
    default void onEvent(final String name, final byte[] payload) {}

    /**
     * An operator has changed the keys of the cluster by {@code serf keys}. They are in use already; the next start needs them.
     *
     * @param keys the first encrypts
     */
    default void onKeys(final List<byte[]> keys) {}

    /**
     * A member has sent a query.
     *
     * @param name of the query
     * @param payload its own to keep
     * @return the answer, which should fit into a packet; empty to say nothing
     */
    default Optional<byte[]> onQuery(final String name, final byte[] payload) {
        return Optional.empty();
    }
}

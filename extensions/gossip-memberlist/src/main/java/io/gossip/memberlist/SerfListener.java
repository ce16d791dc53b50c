package io.gossip.memberlist;

import java.util.List;
import java.util.Optional;

/** Receives serf events and queries in addition to membership changes. The rules of {@link MemberListener} apply. */
public interface SerfListener extends MemberListener {
    /**
     * Called for a user event.
     *
     * @param name the name of the event
     * @param payload a copy of the payload, which the listener may keep
     */
    default void onEvent(final String name, final byte[] payload) {}

    /**
     * Called after {@code serf keys} has changed this member's keys. Store them, because the next start needs them.
     *
     * @param keys the new keys, of which the first encrypts
     */
    default void onKeys(final List<byte[]> keys) {}

    /**
     * Called for a query.
     *
     * @param name the name of the query
     * @param payload a copy of the payload, which the listener may keep
     * @return the response, which should fit into a packet, or empty to send none
     */
    default Optional<byte[]> onQuery(final String name, final byte[] payload) {
        return Optional.empty();
    }
}

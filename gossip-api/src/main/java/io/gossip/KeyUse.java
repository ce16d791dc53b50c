package io.gossip;

import io.gossip.spi.Arguments;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * The usage of one encryption key. Immutable, and contains no key material.
 *
 * @param id eight hexadecimal digits derived from the key, or {@code plain} for unencrypted packets
 * @param endsIn the remaining grace period; empty while the key is listed
 * @param idle the time since a packet with this key arrived; empty if none has
 * @param users the UP members, including this node, that have this key and are not known to share a newer one with this node. The key is
 *     needed while there are any
 * @param holders the UP members, including this node, that are known to have this key
 */
public record KeyUse(
        String id, Optional<Duration> endsIn, Optional<Duration> idle, Set<NodeId> users, Set<NodeId> holders)
        implements PlainData {
    /** @throws InvalidValueException if a component is null */
    public KeyUse {
        Arguments.notNull(id, "id");
        Arguments.notNull(endsIn, "endsIn");
        Arguments.notNull(idle, "idle");
        users = Checks.sortedCopy(users, "users");
        holders = Checks.sortedCopy(holders, "holders");
    }
}

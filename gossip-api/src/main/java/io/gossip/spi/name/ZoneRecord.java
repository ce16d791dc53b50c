package io.gossip.spi.name;

import io.gossip.InvalidValueException;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.spi.Arguments;

/** The store entry in which a member publishes its zone. Without one, the zone is the part of the node id before the first slash. */
public final class ZoneRecord {
    /** The key of the entry. */
    public static final StoreKey<String> KEY = StoreKey.utf8("gossip.zone");

    private ZoneRecord() {}

    /**
     * Validates a zone and returns it.
     *
     * @param zone the name, or empty for no zone
     * @throws InvalidValueException if it is null, is longer than 100 characters, or contains whitespace or invisible characters
     */
    public static String checked(final String zone) {
        return Names.checked(zone, "zone");
    }

    /**
     * {@return the effective zone of a node, or an empty string}
     *
     * @param node the node id
     * @param configured the configured zone, or empty
     * @throws InvalidValueException if an argument is null
     */
    public static String of(final NodeId node, final String configured) {
        final String id = Arguments.notNull(node, "node").value();
        final String start = id.substring(0, Math.max(0, id.indexOf('/')));
        return Arguments.notNull(configured, "said").isEmpty() && Names.isValid(start) ? start : configured;
    }
}

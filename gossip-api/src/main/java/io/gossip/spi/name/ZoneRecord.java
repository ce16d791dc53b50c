package io.gossip.spi.name;

import io.gossip.InvalidValueException;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.spi.Arguments;

/** Where a member says in which zone it is. When it does not, what stands before the first slash of its id does. */
public final class ZoneRecord {
    /** Of its record. */
    public static final StoreKey<String> KEY = StoreKey.utf8("gossip.zone");

    private ZoneRecord() {}

    /**
     * {@return the same}
     *
     * @param zone its name, empty for none
     * @throws InvalidValueException when it is null, longer than 100 characters, or has blanks or what cannot be seen
     */
    public static String checked(final String zone) {
        return Words.checked(zone, "zone");
    }

    /**
     * {@return the zone of a node, for its services and places; empty for none}
     *
     * @param node its id
     * @param said what is set, empty for nothing
     * @throws InvalidValueException when an argument is null
     */
    public static String of(final NodeId node, final String said) {
        final String id = Arguments.notNull(node, "node").value();
        final String start = id.substring(0, Math.max(0, id.indexOf('/')));
        return Arguments.notNull(said, "said").isEmpty() && Words.isWord(start) ? start : said;
    }
}

package io.gossip.spi.service;

import io.gossip.InvalidValueException;
import io.gossip.StoreKey;
import io.gossip.ValueCodec;
import io.gossip.spi.Arguments;
import io.gossip.spi.name.Names;
import java.util.Map;
import java.util.Optional;

/**
 * A member's entry in a key placement. Each placement has its own key, whose value is readable text: {@code 1000 zone=eu-1}. Readers ignore
 * fields that they do not know.
 *
 * @param weight the member's relative share of the keys, 1 to {@value #MAX_WEIGHT}
 * @param zone the member's zone, or empty
 * @param process the id of the process that wrote the record, because durable values outlive a process
 */
public record PlaceRecord(int weight, String zone, String process) {
    /** The prefix of the keys of placements. */
    public static final String PREFIX = "gossip.place:";

    /** The default weight. */
    public static final int USUAL_WEIGHT = 1_000;

    /** The maximum weight, a thousand times the default. */
    public static final int MAX_WEIGHT = 1_000_000;

    private static final ValueCodec<PlaceRecord> CODEC = ValueCodec.text(PlaceRecord::toText, PlaceRecord::parse);

    /** @throws InvalidValueException when a component is null or out of range, or a text contains whitespace or invisible characters */
    public PlaceRecord {
        Arguments.inRange(weight, 1, MAX_WEIGHT, "weight");
        Names.checked(zone, "zone");
        Names.checked(process, "process");
    }

    /**
     * {@return the key under which members join a placement}
     *
     * @param name the name of the placement
     * @throws InvalidValueException when it is null, empty or longer than 100 characters, or contains whitespace or invisible characters
     */
    public static StoreKey<PlaceRecord> key(final String name) {
        if (Names.checked(name, "places").isEmpty()) {
            throw new InvalidValueException("must not be empty, places=''");
        }
        return StoreKey.of(PREFIX + name, CODEC);
    }

    /** Returns the name of the placement that a key belongs to, if any. */
    public static Optional<String> places(final String key) {
        return RecordFields.nameIn(Arguments.notNull(key, "key"), PREFIX);
    }

    private String toText() {
        final StringBuilder text = new StringBuilder().append(weight);
        RecordFields.add(text, "zone", zone);
        RecordFields.add(text, "by", process);
        return text.toString();
    }

    private static PlaceRecord parse(final String text) {
        final String[] tokens = text.split(" ", -1);
        final Map<String, String> details = RecordFields.details(tokens, 1);
        return new PlaceRecord(
                Integer.parseInt(tokens[0]), details.getOrDefault("zone", ""), details.getOrDefault("by", ""));
    }
}

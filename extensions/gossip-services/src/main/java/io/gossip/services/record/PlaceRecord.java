package io.gossip.services.record;

import io.gossip.InvalidValueException;
import io.gossip.StoreKey;
import io.gossip.ValueCodec;
import io.gossip.spi.Arguments;
import io.gossip.spi.name.Words;
import java.util.Map;
import java.util.Optional;

/**
 * What a member says where it takes a share of keys, under a key for each set of places: {@code 1000 zone=eu-1}. Readers pass over details that
 * they do not know.
 *
 * @param weight its share beside those of others, 1 to {@value #MAX_WEIGHT}
 * @param zone where it runs; empty when it does not say
 * @param process which process of the member has written it: durable values outlive one
 */
public record PlaceRecord(int weight, String zone, String process) {
    /** What keys of places begin with. */
    public static final String PREFIX = "gossip.place:";

    /** Of who takes a usual share. */
    public static final int USUAL_WEIGHT = 1_000;

    /** Of who takes a thousand of them. */
    public static final int MAX_WEIGHT = 1_000_000;

    private static final ValueCodec<PlaceRecord> CODEC = ValueCodec.text(PlaceRecord::toText, PlaceRecord::parse);

    /** @throws InvalidValueException when a component is null or out of range, or text has blanks or what cannot be seen */
    public PlaceRecord {
        Arguments.inRange(weight, 1, MAX_WEIGHT, "weight");
        Words.checked(zone, "zone");
        Words.checked(process, "process");
    }

    /**
     * @param name of the places
     * @return where a member says that it has some
     * @throws InvalidValueException when it is null, empty or longer than 100 characters, or has blanks or what cannot be seen
     */
    public static StoreKey<PlaceRecord> key(final String name) {
        if (Words.checked(name, "places").isEmpty()) {
            throw new InvalidValueException("must not be empty, places=''");
        }
        return StoreKey.of(PREFIX + name, CODEC);
    }

    /** @return the places whose key this is, if it is one */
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
        final String[] words = text.split(" ", -1);
        final Map<String, String> details = RecordFields.details(words, 1);
        return new PlaceRecord(
                Integer.parseInt(words[0]), details.getOrDefault("zone", ""), details.getOrDefault("by", ""));
    }
}

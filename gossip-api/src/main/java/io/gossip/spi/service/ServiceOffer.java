package io.gossip.spi.service;

import io.gossip.InvalidValueException;
import io.gossip.StoreKey;
import io.gossip.ValueCodec;
import io.gossip.spi.Arguments;
import io.gossip.spi.name.Names;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A {@link ServiceRecord} with its metadata. Both are stored in one value, so they change together: {@code up http 8080
 * meta.management.port=8081}. A reader of {@link ServiceRecord#key} ignores the metadata.
 *
 * @param record the address and state of the instance
 * @param metadata at most {@value #MAX_METADATA} entries; copied, iterates in the order of names
 */
public record ServiceOffer(ServiceRecord record, Map<String, String> metadata) {
    /** The maximum number of metadata entries. */
    public static final int MAX_METADATA = 16;

    private static final String METADATA_PREFIX = "meta.";
    private static final ValueCodec<ServiceOffer> CODEC = ValueCodec.text(ServiceOffer::toText, ServiceOffer::parse);

    /**
     * @throws InvalidValueException if a component is null, there are too many entries, a name contains {@code =}, or a name or value is
     *     empty, is longer than 100 characters, or contains whitespace or invisible characters
     */
    public ServiceOffer {
        Arguments.notNull(record, "record");
        Arguments.inRange(Arguments.notNull(metadata, "metadata").size(), 0, MAX_METADATA, "metadata entries");
        metadata.forEach(ServiceOffer::check);
        metadata = Collections.unmodifiableMap(new TreeMap<>(metadata));
    }

    private static void check(final String name, final String value) {
        Names.checked(name, "metadata name");
        Names.checked(value, "metadata value");
        if (name.isEmpty() || value.isEmpty() || name.contains("=")) {
            throw new InvalidValueException(
                    "metadata needs a name without '=' and a value, name='" + name + "' value='" + value + "'");
        }
    }

    /**
     * {@return the same key as {@link ServiceRecord#key}, with a codec that includes the metadata}
     *
     * @param service the name of the service
     * @throws InvalidValueException if it is not a valid name
     */
    public static StoreKey<ServiceOffer> key(final String service) {
        return StoreKey.of(ServiceRecord.key(service).name(), CODEC);
    }

    /** {@return this offer for an instance that accepts no new requests} */
    public ServiceOffer draining() {
        return new ServiceOffer(record.draining(), metadata);
    }

    private String toText() {
        final StringBuilder text = new StringBuilder(record.toText());
        metadata.forEach((name, value) -> RecordFields.add(text, METADATA_PREFIX + name, value));
        return text.toString();
    }

    private static ServiceOffer parse(final String text) {
        final Map<String, String> metadata = new TreeMap<>();
        RecordFields.details(text.split(" ", -1), 0).forEach((name, value) -> {
            if (name.startsWith(METADATA_PREFIX)) {
                metadata.put(name.substring(METADATA_PREFIX.length()), value);
            }
        });
        return new ServiceOffer(ServiceRecord.parse(text), metadata);
    }
}

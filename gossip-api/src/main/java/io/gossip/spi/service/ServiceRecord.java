package io.gossip.spi.service;

import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.StoreKey;
import io.gossip.ValueCodec;
import io.gossip.spi.Arguments;
import io.gossip.spi.name.Names;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A member's offer of one service. Each service has its own key, whose value is readable text: {@code up https 8443 zone=eu-1 version=2.3}.
 * Readers ignore fields that they do not know.
 *
 * @param isUp false while the instance is draining and accepts no new requests
 * @param isSecure whether it uses HTTPS
 * @param port 1 to 65535
 * @param host the instance's host, or empty for the member's own address
 * @param zone the instance's zone, or empty
 * @param version the version of the application, or empty
 * @param process the id of the process that wrote the record, because durable values outlive a process
 */
public record ServiceRecord(
        boolean isUp, boolean isSecure, int port, String host, String zone, String version, String process) {
    /** The prefix of the keys of services. */
    public static final String PREFIX = "gossip.service:";

    private static final ValueCodec<ServiceRecord> CODEC = ValueCodec.text(ServiceRecord::toText, ServiceRecord::parse);

    private static final String UP = "up";
    private static final String DRAINING = "draining";
    private static final String HTTP = "http";
    private static final String HTTPS = "https";

    /** @throws InvalidValueException when a component is null or out of range, or a text contains whitespace or invisible characters */
    public ServiceRecord {
        Arguments.inRange(port, 1, NodeAddress.MAX_PORT, "port");
        if (!Names.isHost(Names.checked(host, "host"))) {
            throw new InvalidValueException("not a host name or IP address, host='" + host + "'");
        }
        Names.checked(zone, "zone");
        Names.checked(version, "version");
        Names.checked(process, "process");
    }

    /**
     * {@return the key under which members offer a service}
     *
     * @param service the name of the service, which is case-insensitive like a host name
     * @throws InvalidValueException when it is null, empty or longer than 100 characters, or contains whitespace or invisible characters
     */
    public static StoreKey<ServiceRecord> key(final String service) {
        // Checked again because conversion to lower case can lengthen a name.
        final String name = Names.checked(Names.checked(service, "service").toLowerCase(Locale.ROOT), "service");
        if (name.isEmpty()) {
            throw new InvalidValueException("must not be empty, service=''");
        }
        return StoreKey.of(PREFIX + name, CODEC);
    }

    /** Returns the name of the service that a key belongs to, if any. */
    public static Optional<String> service(final String key) {
        return RecordFields.nameIn(Arguments.notNull(key, "key"), PREFIX);
    }

    /** Returns this record for an instance that accepts no new requests. */
    public ServiceRecord draining() {
        return new ServiceRecord(false, isSecure, port, host, zone, version, process);
    }

    String toText() {
        final StringBuilder text = new StringBuilder(isUp ? UP : DRAINING)
                .append(' ')
                .append(isSecure ? HTTPS : HTTP)
                .append(' ')
                .append(port);
        RecordFields.add(text, "host", host);
        RecordFields.add(text, "zone", zone);
        RecordFields.add(text, "version", version);
        RecordFields.add(text, "by", process);
        return text.toString();
    }

    static ServiceRecord parse(final String text) {
        final String[] tokens = text.split(" ", -1);
        final Map<String, String> details = RecordFields.details(tokens, 3);
        return new ServiceRecord(
                tokens[0].equals(UP),
                tokens[1].equals(HTTPS),
                Integer.parseInt(tokens[2]),
                details.getOrDefault("host", ""),
                details.getOrDefault("zone", ""),
                details.getOrDefault("version", ""),
                details.getOrDefault("by", ""));
    }
}

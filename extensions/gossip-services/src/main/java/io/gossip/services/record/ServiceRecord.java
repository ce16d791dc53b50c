package io.gossip.services.record;

import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.StoreKey;
import io.gossip.ValueCodec;
import io.gossip.spi.Arguments;
import io.gossip.spi.name.Words;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What a member says of one service that it offers, under a key of the service's own. Text, so that people can read it: {@code up https 8443
 * zone=eu-1 version=2.3}. Readers pass over details that they do not know.
 *
 * @param isUp false while it takes no new requests, since its server is about to stop
 * @param isSecure whether by HTTPS
 * @param port 1 to 65535
 * @param host where it is reached; empty for the member's own address
 * @param zone where it runs; empty when it does not say
 * @param version of the application; likewise
 * @param process which process of the member has written it: durable values outlive one
 */
public record ServiceRecord(
        boolean isUp, boolean isSecure, int port, String host, String zone, String version, String process) {
    /** What keys of services begin with. */
    public static final String PREFIX = "gossip.service:";

    private static final ValueCodec<ServiceRecord> CODEC = ValueCodec.text(ServiceRecord::toText, ServiceRecord::parse);

    private static final String UP = "up";
    private static final String DRAINING = "draining";
    private static final String HTTP = "http";
    private static final String HTTPS = "https";

    /** @throws InvalidValueException when a component is null or out of range, or text has blanks or what cannot be seen */
    public ServiceRecord {
        Arguments.inRange(port, 1, NodeAddress.MAX_PORT, "port");
        if (!Words.isHost(Words.checked(host, "host"))) {
            throw new InvalidValueException("no name or address of a machine, host='" + host + "'");
        }
        Words.checked(zone, "zone");
        Words.checked(version, "version");
        Words.checked(process, "process");
    }

    /**
     * @param service its name; upper and lower case are the same, as in names of hosts
     * @return where a member says that it offers it
     * @throws InvalidValueException when it is null, empty or longer than 100 characters, or has blanks or what cannot be seen
     */
    public static StoreKey<ServiceRecord> key(final String service) {
        // Twice: some letters have more than one in lower case.
        final String name = Words.checked(Words.checked(service, "service").toLowerCase(Locale.ROOT), "service");
        if (name.isEmpty()) {
            throw new InvalidValueException("must not be empty, service=''");
        }
        return StoreKey.of(PREFIX + name, CODEC);
    }

    /** @return the service whose key this is, if it is one */
    public static Optional<String> service(final String key) {
        return RecordFields.nameIn(Arguments.notNull(key, "key"), PREFIX);
    }

    /** @return the same for a service that takes no new requests */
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
        final String[] words = text.split(" ", -1);
        final Map<String, String> details = RecordFields.details(words, 3);
        return new ServiceRecord(
                words[0].equals(UP),
                words[1].equals(HTTPS),
                Integer.parseInt(words[2]),
                details.getOrDefault("host", ""),
                details.getOrDefault("zone", ""),
                details.getOrDefault("version", ""),
                details.getOrDefault("by", ""));
    }
}

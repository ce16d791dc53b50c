package io.gossip.spi.address;

import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.spi.Arguments;
import io.gossip.spi.file.RangePattern;
import io.gossip.spi.file.SettingLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Parses the seeds that are addresses. */
public final class SeedText {
    private static final int MAX_PER_PATTERN = 1_000;

    /** A longer seed is not expanded, because each range costs a level of recursion and a copy of the text. */
    private static final int MAX_PATTERN_LENGTH = 2 * NodeAddress.MAX_HOST_LENGTH;

    private SeedText() {}

    /**
     * Parses a host with an optional port. It may contain ranges, as {@code shop-[0-2].gossip} does.
     *
     * @return the unresolved addresses, at least one
     * @throws InvalidValueException if the seed is malformed, has port 0, or stands for more than 1,000 addresses
     */
    public static List<NodeAddress> addresses(final String seed) {
        final List<NodeAddress> addresses = new ArrayList<>();
        final Set<String> texts = Arguments.notNull(seed, "seed").length() > MAX_PATTERN_LENGTH
                ? Set.of(seed)
                : RangePattern.expand(seed, MAX_PER_PATTERN, "seed");
        for (final String text : texts) {
            final AddressText address = AddressText.parse(text);
            if (address.host().isEmpty() || address.isNetwork()) {
                throw new InvalidValueException(
                        "a seed must name one host, as host or host:port, address='" + SettingLog.shown(text) + "'");
            }
            final int port = address.portOr(AddressText.DEFAULT_PORT);
            Arguments.inRange(port, 1, NodeAddress.MAX_PORT, "seedPort");
            addresses.add(new NodeAddress(address.host(), port));
        }
        return addresses;
    }
}

package io.gossip.spi.address;

import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.spi.Arguments;
import io.gossip.spi.file.RangePattern;
import io.gossip.spi.file.SettingLog;
import io.gossip.spi.file.TextFile;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Parses lists of seeds, and the seeds that are addresses. */
public final class SeedText {
    private static final int MAX_PER_PATTERN = 1_000;

    /** A scheme other than those for DNS. Its argument, such as the path of a file, may contain commas. */
    private static final Pattern OPAQUE = Pattern.compile("(?i)(?!dns(srv)?[:+])[^:+,\\[]+[:+].*", Pattern.DOTALL);

    private SeedText() {}

    /**
     * Splits a comma-separated list. A seed with a scheme such as {@code file:} extends to the end of the text.
     *
     * @return the seeds, or the text itself if it holds none, so that the caller reports it as malformed
     */
    public static List<String> split(final String list) {
        final List<String> seeds = new ArrayList<>();
        String rest = Arguments.notNull(list, "seed");
        for (int comma = rest.indexOf(','); comma >= 0; comma = rest.indexOf(',')) {
            final String seed = TextFile.strip(rest.substring(0, comma));
            if (OPAQUE.matcher(seed).matches() && !isAddress(seed)) {
                break;
            }
            if (!seed.isEmpty()) {
                seeds.add(seed);
            }
            rest = rest.substring(comma + 1);
        }
        if (!TextFile.strip(rest).isEmpty()) {
            seeds.add(rest);
        }
        return seeds.isEmpty() ? List.of(list) : seeds;
    }

    private static boolean isAddress(final String seed) {
        try {
            addresses(seed);
            return true;
        } catch (final InvalidValueException e) {
            return false;
        }
    }

    /**
     * Parses a host with an optional port. It may contain ranges, as {@code shop-[0-2].gossip} does.
     *
     * @return the unresolved addresses, at least one
     * @throws InvalidValueException if the seed is malformed, has port 0, or stands for more than 1,000 addresses
     */
    public static List<NodeAddress> addresses(final String seed) {
        final List<NodeAddress> addresses = new ArrayList<>();
        for (final String text : RangePattern.expand(seed, MAX_PER_PATTERN, "seed")) {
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

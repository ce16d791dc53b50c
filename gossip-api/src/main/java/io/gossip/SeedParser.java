package io.gossip;

import io.gossip.spi.Arguments;
import io.gossip.spi.SeedSourceProvider;
import io.gossip.spi.address.AddressText;
import io.gossip.spi.address.SeedSchemes;
import io.gossip.spi.file.SettingLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Parses seeds. Each is either a host with an optional port, or a scheme that selects a provider, followed by the provider's argument. */
final class SeedParser {
    private SeedParser() {}

    /**
     * Creates the sources of a comma-separated list without querying them, and logs a warning for each address that is probably a mistake.
     *
     * @throws InvalidValueException if the text is null or malformed, or a scheme is unknown; the message lists the known schemes
     * @throws GossipException if no implementation is present
     */
    static List<SeedSource> open(final String list) {
        Arguments.notNull(list, "seed");
        final Map<String, SeedSourceProvider> providers = SeedSchemes.providers();
        if (!providers.containsKey(SeedSchemes.DNS)) {
            throw Implementation.missing();
        }
        final List<SeedSource> sources = new ArrayList<>();
        for (final String seed : SeedSchemes.split(list, providers.keySet())) {
            sources.add(open(seed.strip(), providers));
            final String reason = AddressText.warningOrNull(seed);
            if (reason != null) {
                SettingLog.warn("seed", seed, reason);
            }
        }
        return sources;
    }

    private static SeedSource open(final String seed, final Map<String, SeedSourceProvider> providers) {
        final String scheme = SeedSchemes.schemeOrNull(seed, providers.keySet());
        if (scheme != null) {
            return providers.get(scheme).open(seed.substring(scheme.length() + 1));
        }
        final String message = "must be host:port, or begin with one of " + providers.keySet() + " and : or +, seed='"
                + Checks.shown(seed) + "'";
        // With a port, an unknown scheme such as consul+ would pass as part of a host name.
        if (seed.split(":", 2)[0].indexOf('+') >= 0) {
            throw new InvalidValueException(message);
        }
        try {
            return providers.get(SeedSchemes.DNS).open(seed);
        } catch (final InvalidValueException e) {
            throw new InvalidValueException(message + " cause=" + e.getMessage(), e);
        }
    }
}

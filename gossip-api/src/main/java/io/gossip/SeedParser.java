package io.gossip;

import io.gossip.spi.Arguments;
import io.gossip.spi.SeedSourceProvider;
import io.gossip.spi.address.SeedText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.TreeMap;

/** Parses a seed specification: either a host with an optional port, or a scheme that selects a provider, followed by the provider's argument. */
final class SeedParser {
    /** The default scheme. */
    private static final String DNS = "dns";

    private SeedParser() {}

    /** Splits a list of seeds. The argument of a provider stays whole even if it starts like a port, as in {@code ports:1,2}. */
    static List<String> split(final String text) {
        final List<String> seeds = SeedText.split(text);
        final int colon = text.indexOf(':');
        if (seeds.size() > 1 && colon > 0) {
            final String scheme = text.substring(0, colon).strip().toLowerCase(Locale.ROOT);
            if (!scheme.equals(DNS)
                    && !scheme.equals(DNS + "srv")
                    && providers().containsKey(scheme)) {
                return List.of(text);
            }
        }
        return seeds;
    }

    /**
     * Creates a source without querying it.
     *
     * @throws InvalidValueException if the text is null or malformed, or its scheme is unknown; the message lists the known schemes
     * @throws GossipException if no implementation is present
     */
    static SeedSource open(final String text) {
        final String seed = Arguments.notNull(text, "seed").strip();
        final Map<String, SeedSourceProvider> providers = providers();
        // A host name cannot contain a plus sign, so this is unambiguous.
        final int plus = seed.indexOf('+');
        final int colon = seed.indexOf(':');
        final int end = plus >= 0 && (colon < 0 || plus < colon) ? plus : colon;
        if (end == colon && isAddress(seed)) {
            return providers.get(DNS).open(seed);
        }
        final SeedSourceProvider provider =
                end <= 0 ? null : providers.get(seed.substring(0, end).toLowerCase(Locale.ROOT));
        if (provider != null) {
            return provider.open(seed.substring(end + 1));
        }
        try {
            return providers.get(DNS).open(seed);
        } catch (final InvalidValueException e) {
            throw new InvalidValueException(
                    "must be host:port, or begin with one of " + providers.keySet() + " and : or +, seed='"
                            + Checks.shown(text) + "' cause=" + e.getMessage(),
                    e);
        }
    }

    /** A complete address wins over a scheme, so {@code file:7946} is a host and a port. */
    private static boolean isAddress(final String seed) {
        try {
            NodeAddress.parse(seed);
            return true;
        } catch (final InvalidValueException e) {
            return false;
        }
    }

    /** Returns the providers by scheme. */
    private static Map<String, SeedSourceProvider> providers() {
        final ClassLoader own = SeedParser.class.getClassLoader();
        final ClassLoader context = Thread.currentThread().getContextClassLoader();
        final Map<String, SeedSourceProvider> byScheme = new TreeMap<>();
        try {
            if (context != own) {
                addFrom(context, byScheme);
            }
            addFrom(own, byScheme);
        } catch (final ServiceConfigurationError e) {
            throw new GossipException("a seed source provider cannot be loaded, cause=" + e.getMessage(), e);
        }
        if (!byScheme.containsKey(DNS)) {
            throw Implementation.missing();
        }
        return byScheme;
    }

    private static void addFrom(final ClassLoader loader, final Map<String, SeedSourceProvider> byScheme) {
        for (final SeedSourceProvider provider : ServiceLoader.load(SeedSourceProvider.class, loader)) {
            byScheme.put(provider.scheme(), provider);
        }
    }
}

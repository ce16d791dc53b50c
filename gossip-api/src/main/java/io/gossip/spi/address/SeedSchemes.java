package io.gossip.spi.address;

import io.gossip.GossipException;
import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.spi.Arguments;
import io.gossip.spi.SeedSourceProvider;
import io.gossip.spi.file.TextFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;

/** Finds the seed source providers, and recognizes their schemes in seeds and in lists of seeds. */
public final class SeedSchemes {
    /** The default scheme. */
    public static final String DNS = "dns";

    /** The schemes whose argument is a DNS name, which cannot contain a comma. */
    private static final Set<String> OF_NAMES = Set.of(DNS, "dnssrv");

    private SeedSchemes() {}

    /**
     * Returns the providers by scheme.
     *
     * @throws GossipException if one cannot be loaded
     */
    @SuppressWarnings("ReferenceEquality") // class loaders have identity
    public static Map<String, SeedSourceProvider> providers() {
        final ClassLoader own = SeedSchemes.class.getClassLoader();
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
        return byScheme;
    }

    private static void addFrom(final ClassLoader loader, final Map<String, SeedSourceProvider> byScheme) {
        for (final SeedSourceProvider provider : ServiceLoader.load(SeedSourceProvider.class, loader)) {
            byScheme.put(provider.scheme(), provider);
        }
    }

    /**
     * Returns the scheme with which a seed starts, or null if it has none of the given ones. A complete address wins over a scheme, so
     * {@code file:7946} is a host and a port.
     */
    public static String schemeOrNull(final String text, final Set<String> schemes) {
        final String seed = Arguments.notNull(text, "seed").strip();
        Arguments.notNull(schemes, "schemes");
        // A host name cannot contain a plus sign, so this is unambiguous.
        final int plus = seed.indexOf('+');
        final int colon = seed.indexOf(':');
        final int end = plus >= 0 && (colon < 0 || plus < colon) ? plus : colon;
        final String scheme = end <= 0 ? null : seed.substring(0, end).toLowerCase(Locale.ROOT);
        return scheme == null || !schemes.contains(scheme) || (end == colon && isAddress(seed)) ? null : scheme;
    }

    private static boolean isAddress(final String seed) {
        try {
            NodeAddress.parse(seed);
            return true;
        } catch (final InvalidValueException e) {
            return false;
        }
    }

    /**
     * Splits a comma-separated list. A seed with a scheme other than those for DNS extends to the end of the text, because its argument
     * may contain commas, as in {@code ports:1,2} or {@code etcd+a:2379,b:2379}.
     *
     * @return the seeds, or the text itself if it holds none, so that the caller reports it as malformed
     */
    public static List<String> split(final String list, final Set<String> schemes) {
        Arguments.notNull(schemes, "schemes");
        final List<String> seeds = new ArrayList<>();
        String rest = Arguments.notNull(list, "seed");
        for (int comma = rest.indexOf(','); comma >= 0; comma = rest.indexOf(',')) {
            final String scheme = schemeOrNull(rest, schemes);
            if (scheme != null && !OF_NAMES.contains(scheme)) {
                break;
            }
            final String seed = TextFile.strip(rest.substring(0, comma));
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
}

package io.gossip.core.shell.system;

import io.gossip.GossipException;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;

/** What other modules bring. */
public final class Providers {
    private Providers() {}

    /**
     * Finds all of a type. The loader of this library sees what the application sees in all but layered set-ups; there the context loader
     * does.
     *
     * @param what names one in errors
     * @throws GossipException when one cannot be loaded
     */
    public static <T> List<T> find(final Class<T> type, final String what) {
        final ClassLoader own = Providers.class.getClassLoader();
        final ClassLoader context = Thread.currentThread().getContextClassLoader();
        final List<T> found = new ArrayList<>();
        try {
            for (final T provider : ServiceLoader.load(type, own)) {
                found.add(provider);
            }
            if (context != own) {
                for (final T provider : ServiceLoader.load(type, context)) {
                    found.add(provider);
                }
            }
        } catch (final ServiceConfigurationError e) {
            throw new GossipException(what + " cannot be loaded, cause=" + e.getMessage(), e);
        }
        return found;
    }
}

package io.gossip.core.shell.system;

import io.gossip.GossipException;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;

/** Loads service providers from other modules. */
public final class Providers {
    private Providers() {}

    /**
     * Returns the providers that this library's class loader and the context class loader find.
     *
     * @param what describes a provider in error messages
     * @throws GossipException if a provider cannot be loaded
     */
    @SuppressWarnings("ReferenceEquality") // class loaders have identity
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

package io.gossip.spi;

/**
 * Marks a listener or an answerer that does the work of an extension module. A node calls it on its own threads, and not on the
 * application's {@link io.gossip.GossiperBuilder#listenerExecutor}, so that busy listeners of the application cannot delay it. A marked
 * listener must not call the application's listeners.
 *
 * <p>A lambda is marked by a cast: {@code (GossipListener & ModuleListener) event -> review()}.
 */
public interface ModuleListener {}

package io.gossip.spring;

import io.gossip.GossiperBuilder;

/** Customizes the auto-configured node. A bean of this type can override properties, and apply settings that have no property. */
@FunctionalInterface
public interface GossiperCustomizer {
    /**
     * Called once, before the node is built.
     *
     * @param builder the builder, with all properties applied
     */
    void customize(GossiperBuilder builder);
}

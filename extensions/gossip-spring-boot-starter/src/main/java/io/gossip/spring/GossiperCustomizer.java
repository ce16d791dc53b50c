package io.gossip.spring;

import io.gossip.GossiperBuilder;

/** A bean of this type makes settings that have no property, or wins over those that have. */
@FunctionalInterface
public interface GossiperCustomizer {
    /** @param builder with all properties set; called once, before the node is built */
    void customize(GossiperBuilder builder);
}

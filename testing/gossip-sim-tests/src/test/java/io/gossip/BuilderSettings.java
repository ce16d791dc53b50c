package io.gossip;

import io.gossip.spi.NodeOperations;

/** The validated settings that a builder would give to a real node. */
public record BuilderSettings(GossiperConfiguration configuration, NodeOperations operations) {
    /** Reads a builder. */
    public static BuilderSettings of(final GossiperBuilder builder) {
        return new BuilderSettings(builder.configuration(), builder.operations());
    }
}

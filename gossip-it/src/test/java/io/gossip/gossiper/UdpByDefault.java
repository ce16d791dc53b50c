package io.gossip.gossiper;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Makes the nodes of a test class use UDP unless they name a transport, because this module has several on its class path. */
final class UdpByDefault implements BeforeAllCallback, AfterAllCallback {
    private static final String PROPERTY = "io.gossip.transport";

    private String previous;

    @Override
    public void beforeAll(final ExtensionContext context) {
        previous = System.setProperty(PROPERTY, "udp");
    }

    @Override
    public void afterAll(final ExtensionContext context) {
        if (previous == null) {
            System.clearProperty(PROPERTY);
        } else {
            System.setProperty(PROPERTY, previous);
        }
    }
}

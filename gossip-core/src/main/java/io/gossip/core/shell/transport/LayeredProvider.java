package io.gossip.core.shell.transport;

import io.gossip.spi.Transport;
import io.gossip.spi.TransportConfiguration;
import io.gossip.spi.TransportProvider;
import java.util.function.UnaryOperator;

/** A provider that wraps each transport of another provider in a layer. */
public record LayeredProvider(TransportProvider provider, UnaryOperator<Transport> layer) implements TransportProvider {
    @Override
    public String name() {
        return provider.name();
    }

    @Override
    public Transport open(final TransportConfiguration configuration) {
        final Transport opened = provider.open(configuration);
        return opened == null ? null : layer.apply(opened);
    }

    @Override
    public TransportConfiguration prepare(final TransportConfiguration configuration) {
        return provider.prepare(configuration);
    }
}

package io.gossip.core.shell.transport;

import io.gossip.spi.Transport;
import io.gossip.spi.TransportConfiguration;
import io.gossip.spi.TransportProvider;
import java.util.function.UnaryOperator;

/**
 * The same provider with a layer around each of its transports.
 *
 * @param provider opens them
 * @param layer puts something around one
 */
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

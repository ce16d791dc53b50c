package io.gossip.transport.tcp;

import io.gossip.core.net.stream.SocketTransport.Outside;
import io.gossip.spi.Arguments;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportConfiguration;
import io.gossip.spi.TransportProvider;
import io.gossip.spi.address.BindAddress;
import java.net.InetAddress;

/** Opens the transport named {@code tcp}. */
public final class TcpTransportProvider implements TransportProvider {
    /** For {@link java.util.ServiceLoader}. */
    public TcpTransportProvider() {}

    @Override
    public String name() {
        return "tcp";
    }

    @Override
    public Transport open(final TransportConfiguration configuration) {
        return TcpTransport.open(Arguments.notNull(configuration, "configuration"), Outside.ofSystem());
    }

    @Override
    public TransportConfiguration prepare(final TransportConfiguration configuration) {
        return BindAddress.lookUp(configuration, InetAddress::getAllByName);
    }
}

/** The transport for networks that carry only TCP. It exports nothing, and runs without any JVM flag. */
module io.gossip.transport.tcp {
    requires transitive io.gossip.api;
    requires io.gossip.core;

    provides io.gossip.spi.TransportProvider with
            io.gossip.transport.tcp.TcpTransportProvider;
}

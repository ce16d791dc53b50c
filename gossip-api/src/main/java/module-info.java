/**
 * The API of gossip ({@link io.gossip}) and the interfaces its providers implement ({@link io.gossip.spi}). Runs without
 * any JVM flag.
 */
@SuppressWarnings("module") // the others are compiled later
module io.gossip.api {
    exports io.gossip;
    exports io.gossip.spi;
    // What the transports of this project have in common, and how this machine is called.
    exports io.gossip.spi.address to
            io.gossip.cli,
            io.gossip.core,
            io.gossip.transport.aeron,
            io.gossip.transport.udp;
    // Written by the core, read by the command.
    exports io.gossip.spi.counters to
            io.gossip.core,
            io.gossip.cli;
    // Written by gossip-duties, read by all that show it.
    exports io.gossip.spi.duty to
            io.gossip.core,
            io.gossip.cli,
            io.gossip.duties,
            io.gossip.http;
    exports io.gossip.spi.file to
            io.gossip.core,
            io.gossip.store,
            io.gossip.transport.aeron;
    exports io.gossip.spi.queue to
            io.gossip.transport.aeron,
            io.gossip.transport.udp;
    exports io.gossip.spi.tcp to
            io.gossip.transport.aeron,
            io.gossip.transport.udp;
    // Written by gossip-services and the core, read by all that show it.
    exports io.gossip.spi.service to
            io.gossip.core,
            io.gossip.http,
            io.gossip.services;
    exports io.gossip.spi.view to
            io.gossip.core,
            io.gossip.http;
    exports io.gossip.spi.text to
            io.gossip.cli,
            io.gossip.http;

    uses io.gossip.spi.GossiperProvider;
    uses io.gossip.spi.ModuleReporter;
    uses io.gossip.spi.SeedSourceProvider;

    // Says how records are written as JSON. The JVM passes over annotations that are not there.
    requires static com.fasterxml.jackson.annotation;
    requires static jdk.net;
    requires transitive org.agrona;
    requires static org.jspecify;
}

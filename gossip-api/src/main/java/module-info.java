/**
 * The API of gossip ({@link io.gossip}) and the interfaces its providers implement ({@link io.gossip.spi}). Runs without
 * any JVM flag.
 */
@SuppressWarnings("module") // the others are compiled later
module io.gossip.api {
    exports io.gossip;
    exports io.gossip.spi;
    // Internal packages, for other modules of this project only.
    exports io.gossip.spi.address to
            io.gossip.cli,
            io.gossip.core,
            io.gossip.transport.aeron,
            io.gossip.transport.tcp,
            io.gossip.transport.udp;
    exports io.gossip.spi.annotation to
            io.gossip.core,
            io.gossip.duties,
            io.gossip.grpc,
            io.gossip.http,
            io.gossip.memberlist,
            io.gossip.micrometer,
            io.gossip.services,
            io.gossip.sim,
            io.gossip.store,
            io.gossip.testkit,
            io.gossip.transport.aeron,
            io.gossip.transport.tcp,
            io.gossip.transport.udp;
    exports io.gossip.spi.file to
            io.gossip.cli,
            io.gossip.core,
            io.gossip.store,
            io.gossip.transport.aeron;
    exports io.gossip.spi.name to
            io.gossip.core,
            io.gossip.http,
            io.gossip.services,
            io.gossip.sim;
    exports io.gossip.spi.service to
            io.gossip.core,
            io.gossip.services;
    exports io.gossip.spi.duty to
            io.gossip.cli,
            io.gossip.core,
            io.gossip.duties;

    uses io.gossip.spi.GossiperProvider;
    uses io.gossip.spi.ModuleReporter;
    uses io.gossip.spi.SeedSourceProvider;

    provides io.gossip.spi.ModuleReporter with
            io.gossip.spi.duty.DutyReporter,
            io.gossip.spi.service.ServiceReporter;

    // Says how records are written as JSON. The JVM passes over annotations that are not there.
    requires static com.fasterxml.jackson.annotation;
    requires transitive org.agrona;
    requires static org.jspecify;
}

/** Services of a cluster as targets of gRPC channels. */
module io.gossip.grpc {
    requires transitive io.gossip.services;
    requires transitive io.grpc;
    requires static org.jspecify;

    exports io.gossip.grpc;
}

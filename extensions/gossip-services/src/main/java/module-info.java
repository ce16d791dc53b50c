/** Service discovery and key placement without a registry server. */
module io.gossip.services {
    requires transitive io.gossip.api;
    requires static org.jspecify;

    exports io.gossip.services;
}

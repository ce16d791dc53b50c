/** Metrics of a node for Micrometer. */
module io.gossip.micrometer {
    requires transitive io.gossip.api;
    requires io.gossip.core;
    requires transitive micrometer.core;

    exports io.gossip.micrometer;
}

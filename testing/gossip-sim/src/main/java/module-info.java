module io.gossip.sim {
    exports io.gossip.sim;
    exports io.gossip.sim.experiment;
    exports io.gossip.sim.network;
    exports io.gossip.sim.scenario;
    exports io.gossip.sim.swarm;
    exports io.gossip.sim.time;
    exports io.gossip.sim.trace;

    requires transitive io.gossip.core;
    requires static org.jspecify;
}

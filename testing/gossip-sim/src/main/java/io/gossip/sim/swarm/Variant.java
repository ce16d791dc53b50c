package io.gossip.sim.swarm;

/** The kind of cluster that a seed prepares for the phases of a swarm run. */
enum Variant {
    /** A new cluster with the timers of {@code lan()}. */
    PLAIN,
    /** The same with a {@link Past}. */
    AGED,
    /** Any timers and a small {@link Deployment}, with {@link Incidents}. The limits leave room for the standard workloads. */
    DEPLOYED,
    /** The same without workloads, which allows large clusters and low limits. */
    DEPLOYED_LIGHT;

    boolean isDeployed() {
        return this == DEPLOYED || this == DEPLOYED_LIGHT;
    }
}

/** Metrics of a node for Micrometer: {@link io.gossip.micrometer.GossipMetrics}. */
package io.gossip.micrometer;

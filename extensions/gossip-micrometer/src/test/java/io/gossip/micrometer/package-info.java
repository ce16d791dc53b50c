/** Metrics of real nodes in real registries. */
package io.gossip.micrometer;

/**
 * The counters of a node, and how long things take. {@link io.gossip.NodeCounter} lists them. Counted by every part of the node, read by
 * any thread.
 */
package io.gossip.core.counters;

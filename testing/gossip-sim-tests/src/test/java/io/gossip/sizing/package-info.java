/**
 * Measures one real node in a cluster that is too large to simulate in full. Its peers are {@code Puppets}, which answer its packets but run
 * no protocol, and {@code MeteredNode} counts what the node spends.
 */
package io.gossip.sizing;

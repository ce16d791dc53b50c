/**
 * The record in which a member publishes its leases, and the reports that are derived from it.
 * This internal package is part of the API module so that a node without gossip-duties can monitor its peers.
 */
@NullMarked
package io.gossip.spi.duty;

import org.jspecify.annotations.NullMarked;

/**
 * The records in which a member publishes its services and placement weights, and the reports that are derived from them.
 * This internal package is part of the API module so that a node without gossip-services can monitor its peers.
 */
@NullMarked
package io.gossip.spi.service;

import org.jspecify.annotations.NullMarked;

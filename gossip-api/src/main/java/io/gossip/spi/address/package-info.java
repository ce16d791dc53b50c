/** Parses and validates the addresses and networks that a node is configured with. */
package io.gossip.spi.address;

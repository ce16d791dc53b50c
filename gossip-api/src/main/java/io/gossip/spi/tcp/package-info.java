/**
 * Non-blocking sockets on one selector, and the detection of a peer's exit from TCP events. Shared by the transports of this project.
 */
package io.gossip.spi.tcp;

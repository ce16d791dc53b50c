/**
 * A transport that carries both lanes over TCP, on one port.
 *
 * <p>Each connection carries one lane in one direction, from the side that opened it. Its {@code Greeting} states the sender's advertised
 * address, which becomes the source of its packets. Any host can state any address, so a node sends only on connections that it has opened
 * itself, and a stated address never closes another connection or changes how a name resolves.
 *
 * <p>Only the thread that drives the transport may use the classes of this package, unless a method says otherwise.
 */
package io.gossip.transport.tcp;

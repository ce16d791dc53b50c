/**
 * A transport that carries both lanes over TCP, on one port.
 *
 * <p>Each connection carries one lane in one direction, from the side that opened it. Its {@code Greeting} states the sender's advertised
 * address, which becomes the source of its packets. Any host can state any address, so a node sends only on connections that it has opened
 * itself, and a stated address never closes another connection or changes how a name resolves.
 *
 * <p>The transport allocates nothing for a packet. The JDK's selector may allocate 16 bytes for each ready socket whose file descriptor is
 * above 127.
 *
 * <p>Only the thread that drives the transport may use the classes of this package, unless a method says otherwise.
 */
package io.gossip.transport.tcp;

/**
 * The transport over Aeron. It is found by name through {@link io.gossip.spi.TransportProvider}, given the application's client by {@link
 * io.gossip.transport.aeron.AeronTransportProvider#using}, or opened directly. docs/transport-aeron.md describes drivers, channels and
 * limits.
 *
 * <p>A node has one exclusive unicast publication per lane and peer. While a publication connects, up to 32 KiB of packets are held for
 * it, and messages are queued. A receiver that does not read causes back pressure once half a term is in flight; after {@code
 * stallTimeoutMs} the publication is replaced. The heap holds at most {@code memoryLength} for each direction and lane, and usually
 * nothing. The 16,384 destinations used last are remembered.
 *
 * <p>By default the node's thread runs an embedded driver and sleeps on its socket. With any other driver the thread polls: 8 times at
 * intervals of 20 µs after a packet, then with pauses that grow by a quarter each time, up to {@code maxParkUs}.
 *
 * <p>A driver that the node runs allocates an iterator or two in each duty cycle unless the JIT compiler eliminates them, and its timers
 * allocate about 64 bytes per second. The first packet for a peer in each duty cycle leaves at once. Further packets share datagrams, and
 * leave by the end of the cycle. To save CPU, an idle publication sends a heartbeat about every 300 ms instead of Aeron's 100 ms.
 *
 * <p>Over IPC, nodes of one process that have the same {@code termLength} share their publications: each node has one for each lane, to
 * which all others write. Nodes of different processes have their own, so that a killed sender cannot block the others.
 *
 * <p>A node announces its TCP port in the reserved value of each frame. It reports {@code slow-exit-detection} if it does not listen
 * itself, or if three connects in a row, five seconds apart, fail to a peer whose packets arrive.
 *
 * <p>A driver releases an address some time after {@code close} has returned, so a refused address is retried for two seconds. An external
 * driver holds the address of a killed node for {@code aeron.client.liveness.timeout}, and is retried for that much longer.
 */
package io.gossip.transport.aeron;

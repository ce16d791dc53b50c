/**
 * A network in virtual time: transports, links with faults, and the runner of the processes at its ends. Packets are
 * copied byte for byte; nothing is passed by reference. Called by the cluster and by tests; depends on the transport SPI,
 * on virtual time and on the trace, not on the protocol.
 *
 * <ul>
 *   <li><b>Datagrams</b>: each takes its own latency from the link's range, so they overtake each other. They are lost, doubled or held up by
 *       probability. A socket buffer holds 256, and drops more.
 *   <li><b>Reliable lane</b>: in order and once per pair of nodes. A message takes its latency plus the link's longest, plus a round trip when
 *       the connection is new. A loss costs 200 ms and more for sending it again; after ten in a row the message is lost. Bytes on the way or
 *       unread fill a window of 4 MiB, then the sender is back-pressured. A message dies when either direction is cut, and with the
 *       generation it was sent to; the sender is not told, as with TCP before its timeout.
 *   <li><b>Signs of processes</b>: a port takes connections for a frozen process and refuses them for a dead one, whose connections end. None
 *       with {@code givesSigns(false)}, as over Aeron.
 *   <li><b>Addresses</b>: one that the network never knew is UNREACHABLE at once. One that nobody listens at any more swallows packets.
 *   <li><b>Not simulated</b>: connection requests that wait in a queue, fragmentation, name resolution, and the time that code takes.
 * </ul>
 */
package io.gossip.sim.network;

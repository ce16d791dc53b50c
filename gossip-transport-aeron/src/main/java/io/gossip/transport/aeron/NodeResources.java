package io.gossip.transport.aeron;

import io.gossip.transport.aeron.driver.Waiter;

/**
 * The parts of a transport that outlive a connection to the driver.
 *
 * @param config the settings
 * @param client the options for the Aeron client
 * @param packets receives the best-effort lane
 * @param messages receives the reliable lane
 * @param tcp detects the exit of peers
 * @param replies detects that peers drop the replies of this node
 * @param history ranks destinations when publications are scarce
 * @param waiter blocks and wakes the node's thread
 * @param counters the transport's counters
 * @param errors counts and logs errors
 */
record NodeResources(
        AeronTransportConfig config,
        ClientConfig client,
        IncomingLane packets,
        IncomingLane messages,
        ExitDetection tcp,
        ReplyAddressCheck replies,
        PeerHistory history,
        Waiter waiter,
        AeronCounters counters,
        ErrorLog errors) {}

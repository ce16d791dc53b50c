package io.gossip.transport.aeron;

import io.aeron.Aeron;
import io.aeron.logbuffer.BufferClaim;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.gossip.core.net.queue.MemoryBudget;
import io.gossip.transport.aeron.driver.DriverConnection;
import io.gossip.transport.aeron.message.MessageWriter;
import io.gossip.transport.aeron.neighbour.DriverNeighbours;
import java.net.InetSocketAddress;
import org.agrona.BitUtil;

/**
 * What all publications of a lane share.
 *
 * @param connection the client and its driver
 * @param neighbours who shares its driver
 * @param bind what packets leave from
 * @param traits of the lane
 * @param config bounds
 * @param writer puts this node's address in front of everything
 * @param claim room in a term, while something is put there
 * @param memory what waits
 * @param counters where all is counted
 * @param errors counts and logs errors
 */
record OutgoingParts(
        DriverConnection connection,
        DriverNeighbours neighbours,
        InetSocketAddress bind,
        LaneTraits traits,
        StreamConfig config,
        MessageWriter writer,
        BufferClaim claim,
        MemoryBudget memory,
        AeronCounters counters,
        ErrorLog errors) {

    Aeron aeron() {
        return connection.aeron();
    }

    /** @return bytes that one datagram carries, headers of ours counted, so that a packet of the longest length is one */
    static int pieceLength(final AeronTransportConfig config, final MessageWriter writer) {
        final int frameLength =
                DataHeaderFlyweight.HEADER_LENGTH + writer.firstHeaderLength() + config.maxPacketLength();
        return BitUtil.align(frameLength, FrameDescriptor.FRAME_ALIGNMENT) - DataHeaderFlyweight.HEADER_LENGTH;
    }
}

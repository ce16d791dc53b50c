package io.gossip.transport.aeron;

import io.aeron.Aeron;
import io.aeron.logbuffer.BufferClaim;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.gossip.core.net.queue.MemoryBudget;
import io.gossip.spi.Lane;
import io.gossip.transport.aeron.driver.DriverConnection;
import io.gossip.transport.aeron.message.MessageWriter;
import io.gossip.transport.aeron.neighbour.DriverNeighbours;
import org.agrona.BitUtil;

/**
 * What all publications of a lane share.
 *
 * @param connection the client and its driver
 * @param batcher runs an invoked driver for published frames
 * @param neighbours who shares its driver
 * @param history ranks destinations when publications are scarce
 * @param source what packets leave from
 * @param traits of the lane
 * @param config bounds
 * @param writer puts this node's address in front of everything
 * @param reservedValue announces the TCP port in each frame
 * @param claim room in a term, while something is put there
 * @param memory what waits
 * @param counters where all is counted
 * @param errors counts and logs errors
 */
record OutgoingParts(
        DriverConnection connection,
        SendBatcher batcher,
        DriverNeighbours neighbours,
        PeerHistory history,
        SendSource source,
        LaneTraits traits,
        StreamConfig config,
        MessageWriter writer,
        long reservedValue,
        BufferClaim claim,
        MemoryBudget memory,
        AeronCounters counters,
        ErrorLog errors) {

    Aeron aeron() {
        return connection.aeron();
    }

    /**
     * Returns the longest payload of a frame. A packet always fits one frame. Aeron retransmits a frame at its original length, so reliable
     * messages use frames that pass a tunnel, unless the user has declared a wider path by raising {@code maxPacketLength}.
     */
    static int pieceLength(final Lane lane, final AeronTransportConfig config, final MessageWriter writer) {
        final int packetFrameLength = frameLength(writer.firstHeaderLength() + config.maxPacketLength());
        final boolean isLimited =
                lane == Lane.RELIABLE && config.maxPacketLength() <= AeronTransportConfig.DEFAULT_PACKET_LENGTH;
        final int mtu = isLimited ? Math.min(packetFrameLength, Route.SAFE_DATAGRAM_LENGTH) : packetFrameLength;
        return mtu - DataHeaderFlyweight.HEADER_LENGTH;
    }

    static int frameLength(final int payloadLength) {
        return BitUtil.align(DataHeaderFlyweight.HEADER_LENGTH + payloadLength, FrameDescriptor.FRAME_ALIGNMENT);
    }
}

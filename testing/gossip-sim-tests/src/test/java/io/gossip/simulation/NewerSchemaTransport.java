package io.gossip.simulation;

import io.gossip.NodeAddress;
import io.gossip.core.wire.PacketDescriptor;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import io.gossip.spi.PacketHandler;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportLayer;
import io.gossip.wire.NextSchemaTranscoder;
import io.gossip.wire.next.MessageHeaderDecoder;
import java.util.Set;
import java.util.TreeSet;
import org.agrona.DirectBuffer;

/** The socket of a node with the next schema: adds a message that nobody of the present one knows to each packet. */
final class NewerSchemaTransport extends TransportLayer {
    /** Template ids of what nodes of the present schema were sent. */
    final Set<Integer> toOlder = new TreeSet<>();

    /** Template ids of what came from them. */
    final Set<Integer> fromOlder = new TreeSet<>();

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    NewerSchemaTransport(final Transport socket) {
        super(socket);
    }

    @Override
    public int maxPacketLength() {
        return inner().maxPacketLength() - NextSchemaTranscoder.NOVELTY_LENGTH;
    }

    @Override
    public int maxReliableLength() {
        return inner().maxReliableLength() - NextSchemaTranscoder.NOVELTY_LENGTH;
    }

    @Override
    public int send(
            final Lane lane,
            final NodeAddress destination,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final byte[] newer = NextSchemaTranscoder.addNovelty(buffer, offset, length);
        if (!destination.host().startsWith(NextNode.NETWORK)) {
            note(buffer, offset, offset + length, toOlder);
        }
        return inner().send(lane, destination, NioBuffer.wrapping(newer), 0, newer.length);
    }

    @Override
    public int poll(final PacketHandler handler, final int limit) {
        return inner().poll(
                        (lane, source, buffer, offset, length) -> {
                            note(buffer, offset, offset + length, fromOlder);
                            handler.onPacket(lane, source, buffer, offset, length);
                        },
                        limit);
    }

    private void note(final DirectBuffer buffer, final int offset, final int end, final Set<Integer> templates) {
        int index = offset + PacketDescriptor.HEADER_LENGTH;
        while (index < end) {
            final int start = index + PacketDescriptor.FRAME_LENGTH_LENGTH;
            header.wrap(buffer, start);
            if (templates == toOlder || header.version() < MessageHeaderDecoder.SCHEMA_VERSION) {
                templates.add(header.templateId());
            }
            index = start + buffer.getInt(index, PacketDescriptor.BYTE_ORDER);
        }
    }
}

package io.gossip.memberlist.swim;

import io.gossip.memberlist.wire.Codecs;
import io.gossip.memberlist.wire.MessageCodec;
import io.gossip.memberlist.wire.PacketCodec;
import io.gossip.memberlist.wire.StreamCodec;
import io.gossip.memberlist.wire.SwimEndpoint;
import io.gossip.memberlist.wire.SwimMessage;
import io.gossip.memberlist.wire.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjLongConsumer;

/** Encodes and sends messages, and piggybacks as many queued broadcasts as fit into each packet. */
final class SwimOutbox {
    private final SwimSettings settings;
    private final PacketCodec packets;
    private final StreamCodec streams;
    private final Network network;
    private final SwimMemberTable table;
    private final BroadcastQueue broadcasts;
    private long sequence;

    SwimOutbox(
            final SwimSettings settings,
            final Codecs codecs,
            final Network network,
            final SwimMemberTable table,
            final BroadcastQueue broadcasts) {
        this.settings = settings;
        packets = codecs.packets();
        streams = codecs.streams();
        this.network = network;
        this.table = table;
        this.broadcasts = broadcasts;
    }

    /** Returns the sequence number for a new ping. */
    long nextSequence() {
        sequence = sequence + 1 & 0xFFFF_FFFFL;
        return sequence;
    }

    /** Returns whether a message fits into a packet. */
    boolean fits(final byte[] message) {
        return message.length + BroadcastQueue.MESSAGE_OVERHEAD <= packets.room(settings.maxPacketLength());
    }

    /** Sends messages to an address whose member is not known. */
    void send(final SwimEndpoint to, final SwimMessage message) {
        send(to, List.of(MessageCodec.encode(message)), false);
    }

    void send(final SwimMember to, final SwimMessage... messages) {
        final List<byte[]> encoded = new ArrayList<>();
        for (final SwimMessage message : messages) {
            encoded.add(MessageCodec.encode(message));
        }
        send(to.endpoint(), encoded, to.speaks(Versions.CHECKSUM));
    }

    private void send(final SwimEndpoint to, final List<byte[]> messages, final boolean checksum) {
        int room = packets.room(settings.maxPacketLength());
        for (final byte[] message : messages) {
            room -= message.length + BroadcastQueue.MESSAGE_OVERHEAD;
        }
        final List<byte[]> all = new ArrayList<>(messages);
        all.addAll(broadcasts.take(
                room, PacketCodec.MAX_MESSAGES - messages.size(), SwimSettings.sendLimit(table.present())));
        if (!all.isEmpty()) {
            network.send(to, packets.encode(all, checksum));
        }
    }

    /**
     * Sends a request over TCP.
     *
     * @param onAnswer called once with the response, or with null if it is missing or malformed
     */
    void exchange(
            final SwimEndpoint to,
            final SwimMessage request,
            final long timeoutNs,
            final ObjLongConsumer<SwimMessage> onAnswer) {
        network.exchange(to, streams.encode(request, true), timeoutNs, (answer, length, nowNs) -> {
            final StreamCodec.Reception reception = streams.decode(answer, length, false);
            onAnswer.accept(reception.verdict() == Verdict.ACCEPTED ? reception.message() : null, nowNs);
        });
    }
}

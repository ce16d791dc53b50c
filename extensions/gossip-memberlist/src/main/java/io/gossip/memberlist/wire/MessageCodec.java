package io.gossip.memberlist.wire;

import io.gossip.memberlist.wire.SwimMessage.Ack;
import io.gossip.memberlist.wire.SwimMessage.Alive;
import io.gossip.memberlist.wire.SwimMessage.Dead;
import io.gossip.memberlist.wire.SwimMessage.IndirectPing;
import io.gossip.memberlist.wire.SwimMessage.Nack;
import io.gossip.memberlist.wire.SwimMessage.Ping;
import io.gossip.memberlist.wire.SwimMessage.Refusal;
import io.gossip.memberlist.wire.SwimMessage.Suspect;
import io.gossip.memberlist.wire.SwimMessage.User;

/**
 * Encodes and decodes memberlist messages: a type byte and a msgpack map with its keys in alphabetical order. Unknown fields are
 * skipped, and missing ones are zero.
 */
public final class MessageCodec {
    static final int PING = 0;
    static final int INDIRECT_PING = 1;
    static final int ACK = 2;
    static final int SUSPECT = 3;
    static final int ALIVE = 4;
    static final int DEAD = 5;
    static final int PUSH_PULL = 6;
    static final int COMPOUND = 7;
    static final int USER = 8;
    static final int COMPRESSED = 9;
    static final int ENCRYPTED = 10;
    static final int NACK = 11;
    static final int CHECKSUM = 12;
    static final int REFUSAL = 13;
    static final int LABEL = 244;

    private static final int MAX_PORT = 0xFFFF;

    private MessageCodec() {}

    /** Encodes a message for a packet. {@link StreamCodec} handles the messages whose stream form differs. */
    public static byte[] encode(final SwimMessage message) {
        final MsgPackWriter out = new MsgPackWriter();
        switch (message) {
            case Ping ping -> {
                out.type(PING).map(2 + sourceFields(ping.source(), ping.sourceNode()));
                out.text("Node").text(ping.node());
                out.text("SeqNo").integer(ping.sequence());
                source(out, ping.source(), ping.sourceNode());
            }
            case IndirectPing ping -> {
                out.type(INDIRECT_PING).map(5 + sourceFields(ping.source(), ping.sourceNode()));
                out.text("Nack").bool(ping.nack());
                out.text("Node").text(ping.node());
                out.text("Port").integer(ping.target().port());
                out.text("SeqNo").integer(ping.sequence());
                source(out, ping.source(), ping.sourceNode());
                out.text("Target").bytes(ping.target().ip());
            }
            case Ack ack -> {
                out.type(ACK).map(2).text("Payload").bytes(ack.payload());
                out.text("SeqNo").integer(ack.sequence());
            }
            case Nack nack -> out.type(NACK).map(1).text("SeqNo").integer(nack.sequence());
            case Suspect suspect ->
                accusation(out.type(SUSPECT), suspect.incarnation(), suspect.node(), suspect.from());
            case Dead dead -> accusation(out.type(DEAD), dead.incarnation(), dead.node(), dead.from());
            case Alive alive -> {
                out.type(ALIVE).map(6).text("Addr").bytes(alive.endpoint().ip());
                out.text("Incarnation").integer(alive.incarnation());
                out.text("Meta").bytes(alive.meta());
                out.text("Node").text(alive.node());
                out.text("Port").integer(alive.endpoint().port());
                out.text("Vsn").bytes(alive.versions());
            }
            case User user -> out.type(USER).append(user.body());
            case Refusal refusal -> out.type(REFUSAL).map(1).text("Error").text(refusal.error());
            default -> throw new IllegalArgumentException("the message cannot be sent in a packet, message=" + message);
        }
        return out.toArray();
    }

    private static void accusation(
            final MsgPackWriter out, final long incarnation, final String node, final String from) {
        out.map(3).text("From").text(from);
        out.text("Incarnation").integer(incarnation);
        out.text("Node").text(node);
    }

    private static int sourceFields(final SwimEndpoint source, final String node) {
        return (source.ip().isEmpty() ? 0 : 1) + (source.port() == 0 ? 0 : 1) + (node.isEmpty() ? 0 : 1);
    }

    /** Writes the source fields that are not empty. Releases of memberlist before 2020 do not have them. */
    private static void source(final MsgPackWriter out, final SwimEndpoint source, final String node) {
        if (!source.ip().isEmpty()) {
            out.text("SourceAddr").bytes(source.ip());
        }
        if (!node.isEmpty()) {
            out.text("SourceNode").text(node);
        }
        if (source.port() != 0) {
            out.text("SourcePort").integer(source.port());
        }
    }

    /** Returns the message in the range, or null if it is malformed or has an unknown type. */
    public static SwimMessage decodeOrNull(final byte[] bytes, final int from, final int end) {
        if (from >= end) {
            return null;
        }
        final int type = bytes[from] & 0xFF;
        if (type == USER) {
            return new User(Bytes.copyOf(bytes, from + 1, end));
        }
        final MsgPackReader in = new MsgPackReader(bytes, from + 1, end);
        final Fields fields = new Fields();
        fields.read(in);
        return in.isValid() ? fields.messageOrNull(type) : null;
    }

    /** The union of the fields of all message types. */
    private static final class Fields {
        private long sequence;
        private long incarnation;
        private String node = "";
        private String from = "";
        private String sourceNode = "";
        private String error = "";
        private Bytes target = Bytes.EMPTY;
        private Bytes address = Bytes.EMPTY;
        private Bytes sourceAddress = Bytes.EMPTY;
        private Bytes meta = Bytes.EMPTY;
        private Bytes versions = Bytes.EMPTY;
        private Bytes payload = Bytes.EMPTY;
        private int port;
        private int sourcePort;
        private boolean nack;

        private void read(final MsgPackReader in) {
            for (long left = in.readMap(); left > 0 && in.isValid(); left--) {
                switch (in.readText()) {
                    case "SeqNo" -> sequence = in.readUint32();
                    case "Incarnation" -> incarnation = in.readUint32();
                    case "Node" -> node = in.readText();
                    case "From" -> from = in.readText();
                    case "SourceNode" -> sourceNode = in.readText();
                    case "Error" -> error = in.readText();
                    case "Target" -> target = in.readBytes();
                    case "Addr" -> address = in.readBytes();
                    case "SourceAddr" -> sourceAddress = in.readBytes();
                    case "Meta" -> meta = in.readBytes();
                    case "Vsn" -> versions = in.readBytes();
                    case "Payload" -> payload = in.readBytes();
                    case "Port" -> port = (int) in.readLong(MAX_PORT);
                    case "SourcePort" -> sourcePort = (int) in.readLong(MAX_PORT);
                    case "Nack" -> nack = in.readBoolean();
                    default -> in.skip();
                }
            }
        }

        private SwimMessage messageOrNull(final int type) {
            final SwimEndpoint source = new SwimEndpoint(sourceAddress, sourcePort);
            return switch (type) {
                case PING -> new Ping(sequence, node, source, sourceNode);
                case INDIRECT_PING ->
                    new IndirectPing(sequence, node, new SwimEndpoint(target, port), nack, source, sourceNode);
                case ACK -> new Ack(sequence, payload);
                case NACK -> new Nack(sequence);
                case SUSPECT -> new Suspect(incarnation, node, from);
                case DEAD -> new Dead(incarnation, node, from);
                case ALIVE -> new Alive(incarnation, node, new SwimEndpoint(address, port), meta, versions);
                case REFUSAL -> new Refusal(error);
                default -> null;
            };
        }
    }
}

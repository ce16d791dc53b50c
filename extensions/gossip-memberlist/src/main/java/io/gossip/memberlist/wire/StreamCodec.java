package io.gossip.memberlist.wire;

import io.gossip.memberlist.wire.SwimMessage.PushPull;
import io.gossip.memberlist.wire.SwimMessage.User;
import java.util.ArrayList;
import java.util.List;

/** Encodes and decodes the request or response of a TCP connection, with its envelope and optional compression. Not thread-safe. */
public final class StreamCodec {
    private static final int MAX_PORT = 0xFFFF;

    private final SwimEnvelope envelope;
    private final boolean compresses;
    private final StreamLimits limits;

    public StreamCodec(final SwimEnvelope envelope, final boolean compresses, final StreamLimits limits) {
        this.envelope = envelope;
        this.compresses = compresses;
        this.limits = limits;
    }

    /** Encodes a message. {@code dialled} is true on the side that opened the connection. */
    public byte[] encode(final SwimMessage message, final boolean dialled) {
        final byte[] content = encodePlain(message);
        return envelope.sealStream(compresses ? Compression.compress(content) : content, dialled);
    }

    static byte[] encodePlain(final SwimMessage message) {
        final MsgPackWriter out = new MsgPackWriter();
        if (message instanceof final User user) {
            out.type(MessageCodec.USER).map(1);
            return out.text("UserMsgLen")
                    .integer(user.body().length())
                    .append(user.body())
                    .toArray();
        }
        if (!(message instanceof final PushPull state)) {
            return MessageCodec.encode(message);
        }
        out.type(MessageCodec.PUSH_PULL).map(3).text("Join").bool(state.join());
        out.text("Nodes").integer(state.members().size());
        out.text("UserStateLen").integer(state.userState().length());
        for (final SwimMemberState member : state.members()) {
            out.map(7).text("Addr").bytes(member.endpoint().ip());
            out.text("Incarnation").integer(member.incarnation());
            out.text("Meta").bytes(member.meta());
            out.text("Name").text(member.name());
            out.text("Port").integer(member.endpoint().port());
            out.text("State").integer(member.state());
            out.text("Vsn").bytes(member.versions());
        }
        return out.append(state.userState()).toArray();
    }

    /** The result of decoding. The message is null unless it was accepted. */
    public record Reception(Verdict verdict, SwimMessage message) {}

    /**
     * Decodes a complete message, as delimited by {@link StreamScanner}.
     *
     * @param dialled whether the sender opened the connection
     */
    public Reception decode(final byte[] bytes, final int length, final boolean dialled) {
        final SwimEnvelope.Content content = envelope.openStream(bytes, length, dialled);
        if (content.verdict() != Verdict.ACCEPTED) {
            return new Reception(content.verdict(), null);
        }
        final SwimMessage message = decodeOrNull(content.bytes(), content.from(), content.end());
        return new Reception(message == null ? Verdict.MALFORMED : Verdict.ACCEPTED, message);
    }

    private SwimMessage decodeOrNull(final byte[] bytes, final int from, final int end) {
        if (from >= end || bytes[from] != MessageCodec.COMPRESSED) {
            return decodePlainOrNull(bytes, from, end);
        }
        final byte[] content = Compression.decompressOrNull(bytes, from, end, limits.maxLength());
        return content == null ? null : decodePlainOrNull(content, 0, content.length);
    }

    private SwimMessage decodePlainOrNull(final byte[] bytes, final int from, final int end) {
        if (from >= end || (bytes[from] != MessageCodec.PUSH_PULL && bytes[from] != MessageCodec.USER)) {
            return MessageCodec.decodeOrNull(bytes, from, end);
        }
        final MsgPackReader in = new MsgPackReader(bytes, from + 1, end);
        final Header header = Header.read(in);
        if (!in.isValid() || header.members > limits.maxMembers()) {
            return null;
        }
        final List<SwimMemberState> members = new ArrayList<>();
        for (long left = header.members; left > 0 && in.isValid(); left--) {
            members.add(readMember(in));
        }
        if (!in.isValid() || header.bodyLength != end - in.position()) {
            return null;
        }
        final Bytes body = Bytes.copyOf(bytes, in.position(), end);
        return bytes[from] == MessageCodec.USER ? new User(body) : new PushPull(header.join, members, body);
    }

    private static SwimMemberState readMember(final MsgPackReader in) {
        String name = "";
        Bytes address = Bytes.EMPTY;
        Bytes meta = Bytes.EMPTY;
        Bytes versions = Bytes.EMPTY;
        long incarnation = 0;
        int port = 0;
        int state = 0;
        for (long left = in.readMap(); left > 0 && in.isValid(); left--) {
            switch (in.readText()) {
                case "Name" -> name = in.readText();
                case "Addr" -> address = in.readBytes();
                case "Meta" -> meta = in.readBytes();
                case "Vsn" -> versions = in.readBytes();
                case "Incarnation" -> incarnation = in.readUint32();
                case "Port" -> port = (int) in.readLong(MAX_PORT);
                case "State" -> state = (int) in.readLong(Byte.MAX_VALUE);
                default -> in.skip();
            }
        }
        return new SwimMemberState(name, new SwimEndpoint(address, port), meta, incarnation, state, versions);
    }

    /** The header of a push/pull or user message. */
    static final class Header {
        private boolean join;
        private long members;
        private long bodyLength;

        static Header read(final MsgPackReader in) {
            final Header header = new Header();
            for (long left = in.readMap(); left > 0 && in.isValid(); left--) {
                switch (in.readText()) {
                    case "Join" -> header.join = in.readBoolean();
                    case "Nodes" -> header.members = in.readLong(Integer.MAX_VALUE);
                    case "UserStateLen", "UserMsgLen" -> header.bodyLength = in.readLong(Integer.MAX_VALUE);
                    default -> in.skip();
                }
            }
            return header;
        }

        long members() {
            return members;
        }

        long bodyLength() {
            return bodyLength;
        }
    }
}

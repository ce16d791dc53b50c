package io.gossip.memberlist.serf;

import io.gossip.memberlist.serf.SerfMessage.EventsAt;
import io.gossip.memberlist.serf.SerfMessage.JoinIntent;
import io.gossip.memberlist.serf.SerfMessage.LeaveIntent;
import io.gossip.memberlist.serf.SerfMessage.PastEvent;
import io.gossip.memberlist.serf.SerfMessage.Query;
import io.gossip.memberlist.serf.SerfMessage.Response;
import io.gossip.memberlist.serf.SerfMessage.State;
import io.gossip.memberlist.serf.SerfMessage.UserEvent;
import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.MsgPackReader;
import io.gossip.memberlist.wire.MsgPackWriter;
import io.gossip.memberlist.wire.SwimEndpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Encodes and decodes serf messages, which consist of a type byte and a msgpack map. */
final class SerfCodec {
    private static final int LEAVE = 0;
    private static final int JOIN = 1;
    private static final int STATE = 2;
    private static final int EVENT = 3;
    private static final int QUERY = 4;
    private static final int RESPONSE = 5;

    private static final long ACK = 1;

    private SerfCodec() {}

    static Bytes encode(final SerfMessage message) {
        final MsgPackWriter out = new MsgPackWriter();
        if (message instanceof final LeaveIntent leave) {
            out.type(LEAVE).map(3).text("LTime").integer(leave.time());
            out.text("Node").text(leave.node()).text("Prune").bool(leave.prune());
        } else if (message instanceof final JoinIntent join) {
            out.type(JOIN).map(2).text("LTime").integer(join.time());
            out.text("Node").text(join.node());
        } else if (message instanceof final UserEvent event) {
            out.type(EVENT).map(4).text("CC").bool(event.coalesce());
            out.text("LTime").integer(event.time()).text("Name").text(event.name());
            out.text("Payload").bytes(event.payload());
        } else if (message instanceof final Query query) {
            encode(out, query);
        } else if (message instanceof final Response response) {
            out.type(RESPONSE).map(5).text("Flags").integer(response.ack() ? ACK : 0);
            out.text("From").text(response.from()).text("ID").integer(response.id());
            out.text("LTime").integer(response.time()).text("Payload").bytes(response.payload());
        } else if (message instanceof final State state) {
            encode(out, state);
        }
        return out.toBytes();
    }

    private static void encode(final MsgPackWriter out, final Query query) {
        out.type(QUERY).map(11).text("Addr").bytes(query.source().ip()).text("Filters");
        if (query.filters().isEmpty()) {
            out.nil();
        } else {
            out.list(query.filters().size());
            query.filters().forEach(out::bytes);
        }
        out.text("Flags").integer(query.flags()).text("ID").integer(query.id());
        out.text("LTime").integer(query.time()).text("Name").text(query.name());
        out.text("Payload")
                .bytes(query.payload())
                .text("Port")
                .integer(query.source().port());
        out.text("RelayFactor").integer(query.relayFactor());
        out.text("SourceNode").text(query.sourceNode()).text("Timeout").integer(query.timeoutNs());
    }

    private static void encode(final MsgPackWriter out, final State state) {
        out.type(STATE).map(6).text("EventLTime").integer(state.eventTime()).text("Events");
        out.list(state.events().size());
        for (final EventsAt events : state.events()) {
            if (events.events().isEmpty()) {
                out.nil();
                continue;
            }
            out.map(2).text("Events").list(events.events().size());
            for (final PastEvent event : events.events()) {
                out.map(2).text("Name").text(event.name()).text("Payload").bytes(event.payload());
            }
            out.text("LTime").integer(events.time());
        }
        out.text("LTime")
                .integer(state.time())
                .text("LeftMembers")
                .list(state.left().size());
        state.left().forEach(out::text);
        out.text("QueryLTime").integer(state.queryTime()).text("StatusLTimes");
        out.map(state.statusTimes().size());
        new TreeMap<>(state.statusTimes())
                .forEach((node, time) -> out.text(node).integer(time));
    }

    /** Returns the message, or null if it is malformed or has an unknown type. */
    static SerfMessage decodeOrNull(final Bytes bytes) {
        if (bytes.isEmpty()) {
            return null;
        }
        final MsgPackReader in = new MsgPackReader(bytes, 1);
        final Fields fields = new Fields();
        fields.read(in);
        return in.isValid() ? fields.messageOrNull(bytes.byteAt(0)) : null;
    }

    /** The union of the fields of all message types. */
    private static final class Fields {
        private static final int MAX_PORT = 0xFFFF;

        /** Bounds the elements of all lists together, because one input byte can become a hundred on the heap. */
        private int elementsLeft = 1 << 16;

        private final Map<String, Long> statusTimes = new TreeMap<>();
        private List<String> left = List.of();
        private List<EventsAt> events = List.of();
        private List<Bytes> filters = List.of();
        private Bytes payload = Bytes.EMPTY;
        private Bytes address = Bytes.EMPTY;
        private String node = "";
        private String name = "";
        private String from = "";
        private String sourceNode = "";
        private long time;
        private long eventTime;
        private long queryTime;
        private long id;
        private long flags;
        private long timeoutNs;
        private int port;
        private int relayFactor;
        private boolean prune;
        private boolean coalesce;

        private void read(final MsgPackReader in) {
            for (long pairs = in.readMap(); pairs > 0 && in.isValid(); pairs--) {
                switch (in.readText()) {
                    case "LTime" -> time = in.readLong(Long.MAX_VALUE);
                    case "EventLTime" -> eventTime = in.readLong(Long.MAX_VALUE);
                    case "QueryLTime" -> queryTime = in.readLong(Long.MAX_VALUE);
                    case "Node" -> node = in.readText();
                    case "Name" -> name = in.readText();
                    case "From" -> from = in.readText();
                    case "SourceNode" -> sourceNode = in.readText();
                    case "Payload" -> payload = in.readBytes();
                    case "Addr" -> address = in.readBytes();
                    case "Port" -> port = (int) in.readLong(MAX_PORT);
                    case "ID" -> id = in.readUint32();
                    case "Flags" -> flags = in.readUint32();
                    case "RelayFactor" -> relayFactor = (int) in.readLong(0xFF);
                    case "Timeout" -> timeoutNs = in.readLong(Long.MAX_VALUE);
                    case "Prune" -> prune = in.readBoolean();
                    case "CC" -> coalesce = in.readBoolean();
                    case "Filters" -> filters = readList(in, in::readBytes);
                    case "LeftMembers" -> left = readList(in, in::readText);
                    case "Events" -> events = readList(in, () -> readEvents(in));
                    case "StatusLTimes" -> {
                        for (long members = in.readMap(); members > 0 && isValid(in); members--) {
                            statusTimes.put(in.readText(), in.readLong(Long.MAX_VALUE));
                        }
                    }
                    default -> in.skip();
                }
            }
        }

        private <T> List<T> readList(final MsgPackReader in, final Supplier<T> element) {
            final List<T> elements = new ArrayList<>();
            for (long more = in.readList(); more > 0 && isValid(in); more--) {
                elements.add(element.get());
            }
            return elements;
        }

        private boolean isValid(final MsgPackReader in) {
            elementsLeft--;
            if (elementsLeft < 0) {
                in.fail();
            }
            return in.isValid();
        }

        private EventsAt readEvents(final MsgPackReader in) {
            long at = 0;
            List<PastEvent> past = List.of();
            for (long pairs = in.readMap(); pairs > 0 && in.isValid(); pairs--) {
                switch (in.readText()) {
                    case "LTime" -> at = in.readLong(Long.MAX_VALUE);
                    case "Events" -> past = readList(in, () -> readEvent(in));
                    default -> in.skip();
                }
            }
            return past.isEmpty() ? EventsAt.NONE : new EventsAt(at, past);
        }

        private static PastEvent readEvent(final MsgPackReader in) {
            String event = "";
            Bytes with = Bytes.EMPTY;
            for (long pairs = in.readMap(); pairs > 0 && in.isValid(); pairs--) {
                switch (in.readText()) {
                    case "Name" -> event = in.readText();
                    case "Payload" -> with = in.readBytes();
                    default -> in.skip();
                }
            }
            return new PastEvent(event, with);
        }

        private SerfMessage messageOrNull(final int type) {
            return switch (type) {
                case LEAVE -> new LeaveIntent(time, node, prune);
                case JOIN -> new JoinIntent(time, node);
                case STATE -> new State(time, statusTimes, left, eventTime, events, queryTime);
                case EVENT -> new UserEvent(time, name, payload, coalesce);
                case QUERY ->
                    new Query(
                            time,
                            id,
                            new SwimEndpoint(address, port),
                            sourceNode,
                            filters,
                            flags,
                            relayFactor,
                            timeoutNs,
                            name,
                            payload);
                case RESPONSE -> new Response(time, id, from, (flags & ACK) != 0, payload);
                default -> null;
            };
        }
    }
}

package io.gossip.memberlist.serf;

import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.SwimEndpoint;
import java.util.List;
import java.util.Map;

/** The messages that serf sends on top of memberlist. All times are Lamport times. */
public sealed interface SerfMessage {
    /**
     * Announces a graceful leave.
     *
     * @param prune whether the member should be removed immediately
     */
    record LeaveIntent(long time, String node, boolean prune) implements SerfMessage {}

    /** Announces a join. */
    record JoinIntent(long time, String node) implements SerfMessage {}

    /**
     * An event for all members.
     *
     * @param coalesce whether receivers may deliver only the latest event with this name
     */
    record UserEvent(long time, String name, Bytes payload, boolean coalesce) implements SerfMessage {}

    /**
     * A query to all members that match its filters.
     *
     * @param id identifies the query, together with the time
     * @param source the address for responses
     * @param sourceNode the name of the sender
     * @param filters the encoded filters
     * @param flags {@link #ACK} and {@link #NO_BROADCAST}
     * @param relayFactor the number of members through which responses are also relayed
     * @param timeoutNs how long the sender collects responses
     */
    record Query(
            long time,
            long id,
            SwimEndpoint source,
            String sourceNode,
            List<Bytes> filters,
            long flags,
            int relayFactor,
            long timeoutNs,
            String name,
            Bytes payload)
            implements SerfMessage {
        /** Requests an acknowledgement from each receiver. */
        static final long ACK = 1;

        /** Prevents receivers from rebroadcasting the query. */
        static final long NO_BROADCAST = 2;

        public Query {
            filters = List.copyOf(filters);
        }
    }

    /** A response to a query, or an acknowledgement of it. */
    record Response(long time, long id, String from, boolean ack, Bytes payload) implements SerfMessage {}

    /**
     * Serf's part of a push/pull exchange.
     *
     * @param time the membership clock
     * @param statusTimes the time of each member's latest intent
     * @param left the members that have left
     * @param eventTime the event clock
     * @param events the recent events, with {@link EventsAt#NONE} in unused slots
     * @param queryTime the query clock
     */
    record State(
            long time,
            Map<String, Long> statusTimes,
            List<String> left,
            long eventTime,
            List<EventsAt> events,
            long queryTime)
            implements SerfMessage {
        public State {
            statusTimes = Map.copyOf(statusTimes);
            left = List.copyOf(left);
            events = List.copyOf(events);
        }
    }

    /** Events of one time. */
    record EventsAt(long time, List<PastEvent> events) {
        static final EventsAt NONE = new EventsAt(0, List.of());

        public EventsAt {
            events = List.copyOf(events);
        }
    }

    /** An event without its time. */
    record PastEvent(String name, Bytes payload) {}
}

package io.gossip.memberlist.serf;

import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.SwimEndpoint;
import java.util.List;
import java.util.Map;

/** What serf's members tell each other on top of memberlist. Times are Lamport times. */
public sealed interface SerfMessage {
    /**
     * A member is about to leave: its end is no failure.
     *
     * @param prune whether it shall be forgotten at once
     */
    record LeaveIntent(long time, String node, boolean prune) implements SerfMessage {}

    /** A member has come. */
    record JoinIntent(long time, String node) implements SerfMessage {}

    /**
     * An event for all members.
     *
     * @param coalesce whether only the last of its name counts, when several come at once
     */
    record UserEvent(long time, String name, Bytes payload, boolean coalesce) implements SerfMessage {}

    /**
     * A question to all members, or to those that its filters choose.
     *
     * @param id of the question, with its time
     * @param source where answers go
     * @param sourceNode who asks
     * @param filters each a type and its contents
     * @param flags {@link #ACK} and {@link #NO_BROADCAST}
     * @param relayFactor over how many others answers go as well
     * @param timeoutNs how long answers are waited for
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
        /** Whoever gets it shall say so. */
        static final long ACK = 1;

        /** It is not to be passed on. */
        static final long NO_BROADCAST = 2;

        public Query {
            filters = List.copyOf(filters);
        }
    }

    /** The answer to a question, or just the word that it has arrived. */
    record Response(long time, long id, String from, boolean ack, Bytes payload) implements SerfMessage {}

    /**
     * What goes with memberlist's state exchange.
     *
     * @param time of members
     * @param statusTimes when members came or left
     * @param left who has left
     * @param eventTime of events
     * @param events the last events by their time, with {@link EventsAt#NONE} in free places
     * @param queryTime of queries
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

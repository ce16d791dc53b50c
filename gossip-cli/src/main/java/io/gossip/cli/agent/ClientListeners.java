package io.gossip.cli.agent;

import io.gossip.Message;
import io.gossip.MessageListener;
import io.gossip.Messenger;
import io.gossip.NodeId;
import io.gossip.Subscription;
import io.gossip.cli.control.FieldReader;
import io.gossip.cli.control.Reply;
import io.gossip.cli.control.RowFeed;
import io.gossip.cli.query.EventRow;
import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Streams published events to {@code gossip listen} clients until they disconnect. Thread-safe. */
final class ClientListeners {
    /** The queue is short because events can be large. Further events stay in their publishers' records. */
    private static final int QUEUE_CAPACITY = 4;

    private final Messenger messenger;

    ClientListeners(final Messenger messenger) {
        this.messenger = messenger;
    }

    /**
     * Serves one client.
     *
     * @param request the topics, or none for all topics
     * @throws IOException when the client disconnects, which is the normal end
     */
    void serve(final FieldReader request, final Reply reply) throws IOException {
        final Set<String> topics = new HashSet<>();
        while (request.hasMore()) {
            topics.add(request.text());
        }
        try (RowFeed rows = new RowFeed(reply, QUEUE_CAPACITY)) {
            stream(topics, rows);
        }
    }

    private void stream(final Set<String> topics, final RowFeed rows) throws IOException {
        final Subscription subscription = messenger.subscribeToAll(new Forwarder(topics, rows));
        try {
            rows.send(Long.MAX_VALUE);
        } finally {
            subscription.close();
        }
    }

    /** Blocks while the client is slow. Events that expire in the meantime are reported as missed. */
    private record Forwarder(Set<String> topics, RowFeed rows) implements MessageListener<byte[]> {
        @Override
        public void onMessage(final Message<byte[]> message) {
            final String topic = message.topic().name();
            if (topics.isEmpty() || topics.contains(topic)) {
                rows.put(
                        new EventRow(message.from(), topic, message.number(), Optional.of(message.value())).toFields());
            }
        }

        @Override
        public void onMissed(final NodeId from, final long atMost) {
            rows.put(EventRow.missed(from, atMost).toFields());
        }
    }
}

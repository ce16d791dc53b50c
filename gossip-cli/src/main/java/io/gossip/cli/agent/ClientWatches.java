package io.gossip.cli.agent;

import io.gossip.Gossiper;
import io.gossip.KeyPrefix;
import io.gossip.NodeId;
import io.gossip.PrefixListener;
import io.gossip.Subscription;
import io.gossip.cli.control.FieldReader;
import io.gossip.cli.control.Reply;
import io.gossip.cli.control.RowFeed;
import io.gossip.cli.query.ChangeRow;
import java.io.IOException;
import java.util.Optional;

/** Streams the changes of keys to {@code gossip watch} clients until they disconnect. Thread-safe. */
final class ClientWatches {
    /** The queue is short because values can be large. While it is full, the subscription skips intermediate values. */
    private static final int QUEUE_CAPACITY = 4;

    private final Gossiper node;

    ClientWatches(final Gossiper node) {
        this.node = node;
    }

    /**
     * Serves one client.
     *
     * @param request a name, and whether it is a prefix
     * @throws IOException when the client disconnects, which is the normal end
     */
    void serve(final FieldReader request, final Reply reply) throws IOException {
        final KeyPrefix<byte[]> name = KeyPrefix.bytes(request.text());
        final boolean isPrefix = request.flag();
        request.end();
        try (RowFeed rows = new RowFeed(reply, QUEUE_CAPACITY)) {
            final Subscription subscription = node.subscribeToPrefix(name, new Forwarder(name.text(), isPrefix, rows));
            try {
                rows.send(Long.MAX_VALUE);
            } finally {
                subscription.close();
            }
        }
    }

    private record Forwarder(String name, boolean isPrefix, RowFeed rows) implements PrefixListener<byte[]> {
        @Override
        public void onPut(final NodeId owner, final String suffix, final byte[] value) {
            forward(owner, suffix, Optional.of(value));
        }

        @Override
        public void onRemove(final NodeId owner, final String suffix) {
            forward(owner, suffix, Optional.empty());
        }

        private void forward(final NodeId owner, final String suffix, final Optional<byte[]> value) {
            if (isPrefix || suffix.isEmpty()) {
                rows.put(new ChangeRow(owner, name + suffix, value).toFields());
            }
        }
    }
}

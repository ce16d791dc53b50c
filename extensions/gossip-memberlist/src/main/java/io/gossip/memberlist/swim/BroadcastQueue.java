package io.gossip.memberlist.swim;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Queues messages for gossip. Each is sent a limited number of times, and the least often sent goes first. A message replaces an
 * older one with the same topic.
 */
final class BroadcastQueue {
    /** Cost of one message in a packet besides its bytes. */
    static final int MESSAGE_OVERHEAD = Short.BYTES;

    private static final int MAX_BROADCASTS = 4_096;

    private static final class Broadcast {
        private final String topic;
        private final byte[] message;
        private final long number;
        private int sent;

        private Broadcast(final String topic, final byte[] message, final long number) {
            this.topic = topic;
            this.message = message;
            this.number = number;
        }
    }

    private static final Comparator<Broadcast> LEAST_SENT_FIRST = Comparator.<Broadcast>comparingInt(
                    broadcast -> broadcast.sent)
            .thenComparing(Comparator.<Broadcast>comparingLong(broadcast -> broadcast.number)
                    .reversed());

    private final TreeSet<Broadcast> queue = new TreeSet<>(LEAST_SENT_FIRST);
    private final Map<String, Broadcast> byTopic = new HashMap<>();
    private long count;

    boolean isEmpty() {
        return queue.isEmpty();
    }

    /** Queues a message. One with an empty topic replaces no other. */
    void add(final String topic, final byte[] message) {
        final Broadcast broadcast = new Broadcast(topic, message, count++);
        if (!topic.isEmpty()) {
            final Broadcast older = byTopic.put(topic, broadcast);
            if (older != null) {
                queue.remove(older);
            }
        }
        queue.add(broadcast);
        if (queue.size() > MAX_BROADCASTS) {
            forget(queue.pollLast());
        }
    }

    private void forget(final Broadcast broadcast) {
        byTopic.remove(broadcast.topic, broadcast);
    }

    /**
     * Selects the messages for one packet.
     *
     * @param room the free bytes in the packet
     * @param maxMessages the maximum number of messages to select
     * @param sendLimit the number of transmissions after which a message is removed
     */
    List<byte[]> take(final int room, final int maxMessages, final int sendLimit) {
        final List<byte[]> taken = new ArrayList<>();
        final List<Broadcast> again = new ArrayList<>();
        int left = room;
        for (final Iterator<Broadcast> all = queue.iterator(); all.hasNext() && taken.size() < maxMessages; ) {
            final Broadcast broadcast = all.next();
            final int length = broadcast.message.length + MESSAGE_OVERHEAD;
            if (length > left) {
                continue;
            }
            left -= length;
            taken.add(broadcast.message);
            all.remove();
            if (broadcast.sent + 1 < sendLimit) {
                again.add(broadcast);
            } else {
                forget(broadcast);
            }
        }
        for (final Broadcast broadcast : again) {
            broadcast.sent++;
            queue.add(broadcast);
        }
        return taken;
    }
}

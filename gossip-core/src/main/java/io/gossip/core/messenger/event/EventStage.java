package io.gossip.core.messenger.event;

import io.gossip.NodeId;
import java.util.List;

/**
 * Holds events that have been read from their records, in order, until they are moved to the queues of the subscriptions. A call that fails
 * for lack of memory can be repeated, and then neither loses nor repeats an event. Not thread-safe, except for {@link #isEmpty}.
 */
final class EventStage {
    /** Small batches are moved together up to this length, so that the listeners are woken less often. */
    private static final int PORTION_LENGTH = 1 << 20;

    private final TopicSubscriptions subscriptions;
    private volatile Step first;
    private Step last;
    private long length;

    /** Allocated before a read, because nothing may fail once the read position has moved. */
    private Batch spare;

    EventStage(final TopicSubscriptions subscriptions) {
        this.subscriptions = subscriptions;
    }

    private abstract static class Step {
        private Step next;
        long length;

        abstract void run();
    }

    /** The events of one read, for the subscriptions that existed then. */
    private final class Batch extends Step {
        private NodeId owner;
        private List<Event> events;
        private long lastSequence;
        private int nextEvent;
        /** The sequence of the last subscription that has received the next event. */
        private long servedSequence;

        @Override
        void run() {
            for (; nextEvent < events.size(); nextEvent++) {
                final Event event = events.get(nextEvent);
                for (final MessageSubscription<?> target : targetsOf(event)) {
                    if (target.sequence > servedSequence && target.sequence <= lastSequence) {
                        target.put(owner, event);
                        servedSequence = target.sequence;
                    }
                }
                servedSequence = 0;
            }
        }
    }

    private MessageSubscription<?>[] targetsOf(final Event event) {
        if (event.followsGap()) {
            return subscriptions.all();
        }
        return event.topic == null ? TopicSubscriptions.NONE : subscriptions.of(event.topic);
    }

    boolean isEmpty() {
        return first == null;
    }

    /** Returns whether the staged events would fill the queue of a subscription. */
    boolean isFull() {
        return length >= MessageSubscription.MAX_BYTES;
    }

    /** Reads and stages the new events of an owner. Allocates nothing if there are none. */
    void read(final EventReader reader, final NodeId owner) {
        if (spare == null) {
            spare = new Batch();
        }
        final List<Event> events = reader.next(owner);
        if (events.isEmpty()) {
            return;
        }
        spare.owner = owner;
        spare.events = events;
        spare.lastSequence = subscriptions.lastSequence();
        for (int i = 0; i < events.size(); i++) {
            spare.length += events.get(i).heapLength();
        }
        length += spare.length;
        add(spare);
        spare = null;
    }

    /** Stages the replay of an owner's retained events, up to the current read position, for a new subscription. */
    void replay(final NodeId owner, final EventReader.Position until, final MessageSubscription<?> target) {
        final long run = until.run();
        final long lastNumber = until.last();
        add(new Step() {
            @Override
            void run() {
                target.replay(owner, run, lastNumber);
            }
        });
    }

    private void add(final Step step) {
        if (first == null) {
            first = step;
        } else {
            last.next = step;
        }
        last = step;
    }

    /** Moves everything to the queues of the subscriptions, without waking their listeners. */
    void flush() {
        while (!isEmpty()) {
            flushPortion();
        }
    }

    /** Does the same for the oldest batch, and for small ones that follow it. */
    void flushPortion() {
        long moved = 0;
        for (Step step = first;
                step != null && (moved == 0 || moved + step.length <= PORTION_LENGTH);
                step = step.next) {
            step.run();
            moved += step.length;
            length -= step.length;
            first = step.next;
        }
        if (isEmpty()) {
            last = null;
        }
    }
}

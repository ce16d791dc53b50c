package io.gossip.core.messenger;

import io.gossip.NodeId;
import io.gossip.store.EntryKind;
import io.gossip.store.EntryVisitor;
import io.gossip.store.EventDescriptor;
import io.gossip.store.OwnerReader;
import io.gossip.store.ViewVisitor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;

/**
 * Reads the events in the records of all owners, each once however many listen. Of an owner that has written something else only that is
 * looked at. How far each was read is remembered; bounded, and who was read least lately is forgotten. One thread at a time.
 */
final class EventReader implements EntryVisitor, ViewVisitor {
    /** Longer ones than any topic can be count as other ones. */
    private static final int MAX_TOPIC = 255;

    private static final float LOAD_FACTOR = 0.75f;
    private static final int FIRST_CAPACITY = 16;

    private final OwnerReader reader;
    private final Map<NodeId, Position> positions;

    // Of the owner that is being read.
    private final List<Entry> found = new ArrayList<>();
    private long run;
    private long counter;
    private long nonce;
    private long version;

    /** What is in one slot. */
    private static final class Entry implements Comparable<Entry> {
        private final long number;
        /** Whether it was cleaned up, and nobody can tell its topic any more. */
        private final boolean isGone;
        /** Null when there is none, or none that could be read. */
        private final byte[] topic;

        private final byte[] value;

        private Entry(final long number, final boolean isGone, final byte[] topic, final byte[] value) {
            this.number = number;
            this.isGone = isGone;
            this.topic = topic;
            this.value = value;
        }

        @Override
        public int compareTo(final Entry other) {
            return Long.compare(number, other.number);
        }
    }

    /** How far an owner was read. */
    static final class Position {
        private long counter;
        private long nonce;
        private long version;
        /** Tells processes of one owner apart; 0 while it has published nothing. */
        private long run;
        /** Number of its last event. */
        private long last;

        /** @return up to which version that life was read */
        private long versionOf(final long ofCounter, final long ofNonce) {
            return counter == ofCounter && nonce == ofNonce ? version : 0;
        }

        long run() {
            return run;
        }

        long last() {
            return last;
        }
    }

    /**
     * @param reader of everybody's record
     * @param maxOwners that are remembered
     */
    EventReader(final OwnerReader reader, final int maxOwners) {
        this.reader = reader;
        this.positions = new LinkedHashMap<>(FIRST_CAPACITY, LOAD_FACTOR, true) {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(final Map.Entry<NodeId, Position> eldest) {
                return size() > maxOwners;
            }
        };
    }

    /** @return how far the owner was read, null when it was not */
    Position positionOrNull(final NodeId owner) {
        return positions.get(owner);
    }

    /** Nobody is remembered any more. */
    void forgetAll() {
        positions.clear();
    }

    /** What the owner has published until now is read. @return how far that is */
    Position skip(final NodeId owner) {
        next(owner);
        return positions.computeIfAbsent(owner, unseen -> new Position());
    }

    /** @return what the owner has published since it was read last, in its order; all that is there of one that was not */
    List<Event> next(final NodeId owner) {
        if (!reader.look(owner, this)) {
            return List.of();
        }
        final Position known = positions.get(owner);
        final long readVersion = known == null ? 0 : known.versionOf(counter, nonce);
        if (readVersion == version) {
            return List.of();
        }
        read(owner, readVersion);
        final Position now = known == null ? new Position() : known;
        if (known == null) {
            positions.put(owner, now);
        }
        // The position moves last, so that a read that fails for lack of memory can be repeated.
        final List<Event> events = found.isEmpty() ? List.of() : take(now, known == null);
        now.counter = counter;
        now.nonce = nonce;
        now.version = version;
        return events;
    }

    private List<Event> take(final Position position, final boolean isFirst) {
        final List<Event> events = new ArrayList<>();
        long last = position.last;
        if (run != position.run && position.run != 0) {
            events.add(Event.REPLACED);
            last = 0;
        } else if (isFirst) {
            last = found.get(0).number - 1;
        }
        for (final Entry entry : found) {
            if (entry.number > last) {
                final long lost = entry.number - last - (entry.isGone ? 0 : 1);
                events.add(new Event(entry.number, lost, entry.topic, entry.value));
                last = entry.number;
            }
        }
        position.run = run;
        position.last = last;
        return events;
    }

    /** @return those that are still there of that run up to a number, in their order */
    List<Event> earlier(final NodeId owner, final long ofRun, final long upTo) {
        read(owner, 0);
        final List<Event> events = new ArrayList<>();
        for (final Entry entry : found) {
            if (run == ofRun && entry.number <= upTo && entry.topic != null) {
                events.add(new Event(entry.number, 0, entry.topic, entry.value));
            }
        }
        return events;
    }

    private void read(final NodeId owner, final long versionExclusive) {
        found.clear();
        run = 0;
        reader.forEachEntryAfter(owner, versionExclusive, this);
        Collections.sort(found);
    }

    @Override
    public void onView(final long ofCounter, final long ofNonce, final long ofVersion, final int liveCount) {
        counter = ofCounter;
        nonce = ofNonce;
        version = ofVersion;
    }

    /** What is no event is passed over, whoever wrote it. */
    @Override
    public void onEntry(
            final long ofVersion,
            final int kind,
            final DirectBuffer buffer,
            final int keyOffset,
            final int keyLength,
            final int valueOffset,
            final int valueLength) {
        if (kind != EntryKind.EVENT || valueLength < EventDescriptor.TOPIC_OFFSET) {
            return;
        }
        final long ofRun = buffer.getLong(valueOffset + EventDescriptor.RUN_OFFSET, EventDescriptor.BYTE_ORDER);
        final long number = buffer.getLong(valueOffset + EventDescriptor.NUMBER_OFFSET, EventDescriptor.BYTE_ORDER);
        if (number <= 0) {
            return;
        }
        if (ofRun != run) {
            // Later writes come later: what was before is of an earlier process.
            found.clear();
            run = ofRun;
        }
        if (valueLength == EventDescriptor.TOPIC_OFFSET) {
            found.add(new Entry(number, true, null, null));
            return;
        }
        final int topicOffset = valueOffset + EventDescriptor.TOPIC_OFFSET + 1;
        final int topicLength = buffer.getByte(topicOffset - 1) & MAX_TOPIC;
        final int length = valueOffset + valueLength - topicOffset - topicLength;
        final boolean isWellFormed = length >= 0;
        found.add(new Entry(
                number,
                false,
                isWellFormed ? copy(buffer, topicOffset, topicLength) : null,
                isWellFormed ? copy(buffer, topicOffset + topicLength, length) : null));
    }

    private static byte[] copy(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }
}

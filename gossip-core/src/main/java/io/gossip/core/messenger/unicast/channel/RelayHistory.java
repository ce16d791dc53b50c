package io.gossip.core.messenger.unicast.channel;

import java.util.ArrayList;
import java.util.List;

/**
 * Remembers how long letters have taken that were first sent through each recent relay of a {@link Route}. The times include
 * repetitions, so they reveal a lossy or narrow relay, although it delivers a single letter quickly. Protocol thread only.
 */
final class RelayHistory {
    /** The number of letters in a moving average. */
    static final int AVERAGED_LETTERS = 8;

    /** After this time without a letter, a relay may have recovered. */
    private static final long EXPIRY_NS = 10_000_000_000L;

    private static final int MAX_RELAYS = 8;

    private static final class Entry {
        private final long relay;
        private long averageNs;
        private long updatedNs;

        Entry(final long relay, final long firstNs) {
            this.relay = relay;
            this.averageNs = firstNs;
        }
    }

    /** The least recently updated entry is the first. */
    private final List<Entry> entries = new ArrayList<>();

    /** Adds the time from the first transmission of a letter to its acknowledgement. */
    void add(final long relay, final long deliveryNs, final long nowNs) {
        final int index = indexOf(relay, nowNs);
        final Entry entry = index < 0 ? new Entry(relay, deliveryNs) : entries.remove(index);
        entry.averageNs += (deliveryNs - entry.averageNs) / AVERAGED_LETTERS;
        entry.updatedNs = nowNs;
        if (entries.size() == MAX_RELAYS) {
            entries.remove(0);
        }
        entries.add(entry);
    }

    /** Returns the moving average of a relay, or 0 if it has had no recent letters. */
    long averageNs(final long relay, final long nowNs) {
        final int index = indexOf(relay, nowNs);
        return index < 0 ? 0 : entries.get(index).averageNs;
    }

    private int indexOf(final long relay, final long nowNs) {
        for (int i = entries.size() - 1; i >= 0 && nowNs - entries.get(i).updatedNs < EXPIRY_NS; i--) {
            if (entries.get(i).relay == relay) {
                return i;
            }
        }
        return -1;
    }
}

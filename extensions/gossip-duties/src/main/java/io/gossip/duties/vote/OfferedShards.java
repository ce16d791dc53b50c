package io.gossip.duties.vote;

import io.gossip.spi.duty.DutyPart;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The shards for which this member is a candidate. Not thread-safe. */
final class OfferedShards {
    private final Map<String, Integer> counts = new TreeMap<>();
    /** The shards that it declines for now, and until when. */
    private final Map<DutyPart, Long> declined = new TreeMap<>();

    private boolean isLeaving;

    void put(final String duty, final int parts) {
        counts.put(duty, parts);
    }

    void remove(final String duty) {
        counts.remove(duty);
    }

    /** While leaving, the member is a candidate for nothing. */
    void setLeaving(final boolean value) {
        isLeaving = value;
    }

    boolean isLeaving() {
        return isLeaving;
    }

    /** Leaves a shard to other members until the given time. */
    void decline(final DutyPart part, final long untilNs) {
        declined.put(part, untilNs);
    }

    /** Ends the declines that are over, and returns whether there were any. */
    boolean expire(final long nowNs) {
        return declined.values().removeIf(untilNs -> untilNs <= nowNs);
    }

    /** Returns when {@link #expire} is due, or {@link Holder#NEVER}. */
    long expireNs() {
        return declined.values().stream().mapToLong(untilNs -> untilNs).min().orElse(Holder.NEVER);
    }

    /** Returns whether the shard exists in the duty as this member offers it. */
    boolean has(final DutyPart part) {
        return part.number() < counts.getOrDefault(part.duty(), 0);
    }

    boolean takes(final DutyPart part, final long nowNs) {
        return !isLeaving && has(part) && declined.getOrDefault(part, 0L) <= nowNs;
    }

    Map<String, Integer> counts() {
        return Collections.unmodifiableMap(counts);
    }

    Set<DutyPart> declined() {
        return Collections.unmodifiableSet(declined.keySet());
    }
}

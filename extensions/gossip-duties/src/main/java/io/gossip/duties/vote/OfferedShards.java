package io.gossip.duties.vote;

import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyRecord;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** The shards for which this member is a candidate. Not thread-safe. */
final class OfferedShards {
    private final Map<String, Integer> counts = new TreeMap<>();
    /** The shards that it declines for now, and until when. */
    private final Map<DutyPart, Long> declined = new TreeMap<>();

    /** The duties that it leaves to other members, see {@link FlapDetector}. */
    private final Set<String> suspended = new TreeSet<>();

    private boolean isLeaving;

    void put(final String duty, final int parts) {
        counts.put(duty, parts);
    }

    void remove(final String duty) {
        counts.remove(duty);
        suspended.remove(duty);
    }

    void suspendAll() {
        suspended.addAll(counts.keySet());
    }

    boolean hasSuspended() {
        return !suspended.isEmpty() && !isLeaving;
    }

    /** Offers those suspended duties again that have a shard which none of the given members takes, and returns whether there were any. */
    boolean resumeUnlessTakenBy(final Collection<DutyRecord> others) {
        return suspended.removeIf(duty -> IntStream.range(0, counts.get(duty))
                .mapToObj(number -> new DutyPart(duty, number))
                .anyMatch(part -> others.stream().noneMatch(record -> ShardAssignment.isCandidate(record, part))));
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
        return !isLeaving && has(part) && !suspended.contains(part.duty()) && declined.getOrDefault(part, 0L) <= nowNs;
    }

    /** Returns the shard counts of the duties that are not suspended. */
    Map<String, Integer> published() {
        final Map<String, Integer> published = new TreeMap<>(counts);
        published.keySet().removeAll(suspended);
        return published;
    }

    Set<DutyPart> declined() {
        return Collections.unmodifiableSet(declined.keySet());
    }
}

package io.gossip.duties.vote;

import io.gossip.spi.duty.DutyPart;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Which parts of duties a member takes, if gossip proposes it for them. One thread. */
final class OfferedParts {
    /** A member whose code has failed leaves the part to others for so long. */
    private static final long AWAY_NS = TimeUnit.SECONDS.toNanos(10);

    private final Map<String, Integer> counts = new TreeMap<>();
    /** Parts that it does not take for now, until when. */
    private final Map<DutyPart, Long> away = new TreeMap<>();

    private boolean isLeaving;

    void put(final String duty, final int parts) {
        counts.put(duty, parts);
    }

    void remove(final String duty) {
        counts.remove(duty);
    }

    /** From now on it takes nothing, or again what it did. */
    void setLeaving(final boolean isSo) {
        isLeaving = isSo;
    }

    boolean isLeaving() {
        return isLeaving;
    }

    void onFailed(final DutyPart part, final long nowNs) {
        away.put(part, nowNs + AWAY_NS);
    }

    /** @return whether it takes again what it did not for a while */
    boolean expire(final long nowNs) {
        return away.values().removeIf(untilNs -> untilNs <= nowNs);
    }

    /** @return when {@link #expire} is due, {@link Holder#NEVER} for never */
    long expireNs() {
        return away.values().stream().mapToLong(untilNs -> untilNs).min().orElse(Holder.NEVER);
    }

    /** @return whether the duty has that part, as this member offers it */
    boolean has(final DutyPart part) {
        return part.number() < counts.getOrDefault(part.duty(), 0);
    }

    boolean takes(final DutyPart part, final long nowNs) {
        return !isLeaving && has(part) && away.getOrDefault(part, 0L) <= nowNs;
    }

    Map<String, Integer> counts() {
        return Collections.unmodifiableMap(counts);
    }

    Set<DutyPart> away() {
        return Collections.unmodifiableSet(away.keySet());
    }
}

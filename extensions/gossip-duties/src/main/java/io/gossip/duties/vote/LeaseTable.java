package io.gossip.duties.vote;

import io.gossip.duties.vote.Lease.State;
import io.gossip.spi.duty.DutyPart;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The leases that one member holds or requests: at most one for each name, whether shard or lock. Not thread-safe. */
final class LeaseTable {
    private static final int FEW_LEASES = 32;

    private final Map<DutyPart, ShardLease> shards = new TreeMap<>();
    private final Map<DutyPart, LockLease> locks = new TreeMap<>();
    private final Consumer<DutyPart> onVacated;
    private boolean hasHeldAny;
    private boolean hasChanged = true;

    /** The callback receives each name whose lease has been removed. */
    LeaseTable(final Consumer<DutyPart> onVacated) {
        this.onVacated = onVacated;
    }

    @Nullable
    Lease get(final DutyPart part) {
        final Lease shard = shards.get(part);
        return shard == null ? locks.get(part) : shard;
    }

    void add(final ShardLease shard) {
        shards.put(shard.part(), shard);
    }

    void add(final LockLease lock) {
        locks.put(lock.part(), lock);
    }

    void onHeld(final Lease lease, final long epochMs) {
        lease.state = State.HELD;
        lease.sinceMs = epochMs;
        hasChanged |= lease.isPublished() || !hasHeldAny;
        hasHeldAny = true;
    }

    void remove(final Lease lease) {
        hasChanged |= lease.isPublished() || lease.state == State.OVER;
        lease.state = State.OVER;
        if (shards.remove(lease.part(), lease) || locks.remove(lease.part(), lease)) {
            onVacated.accept(lease.part());
        }
    }

    /** Returns a copy. */
    List<ShardLease> shards() {
        return List.copyOf(shards.values());
    }

    /** Returns a copy. */
    List<LockLease> locks() {
        return List.copyOf(locks.values());
    }

    Stream<Lease> all() {
        return Stream.concat(shards.values().stream(), locks.values().stream());
    }

    /** Returns whether it is costly to send the names of all leases, whether in a renewal or in the member's record. */
    boolean hasMany() {
        return shards.size() + locks.size() > FEW_LEASES;
    }

    boolean isEmpty() {
        return shards.isEmpty() && locks.isEmpty();
    }

    /** Returns whether the member has held a lease since it joined. If so, its record states its lease time for voters that restart. */
    boolean hasHeldAny() {
        return hasHeldAny;
    }

    void onLeave() {
        hasHeldAny = !locks.isEmpty();
        hasChanged = true;
    }

    /** Notes that the member's record is out of date. */
    void markChanged() {
        hasChanged = true;
    }

    boolean pollChanged() {
        final boolean result = hasChanged;
        hasChanged = false;
        return result;
    }
}

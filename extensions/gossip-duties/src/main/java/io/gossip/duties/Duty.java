package io.gossip.duties;

/**
 * Work that one member performs at a time, for each shard of a duty. The methods run on threads of the library and may block. Calls for one
 * shard never overlap; calls for different shards do. A call that throws or blocks is reported by {@code health()} and affects no other shard.
 */
public interface Duty {
    /**
     * Called when this member has acquired a shard. If it throws, another member gets the shard. If it does not return, this member keeps the
     * shard; a loop in this method must end when {@link Term#holds} becomes false.
     *
     * @param term the lease on the shard, which stays the same until {@link #end}
     */
    void begin(Term term);

    /**
     * Called after {@link #begin} has returned, when this member must stop working on a shard. In a planned hand-over, the successor begins only
     * after this method returns or the {@linkplain Duties#handOverTimeout hand-over timeout} passes. If the voters cannot be reached, about a
     * tenth of the duty time remains.
     *
     * <p>Each {@code begin} that returns normally is followed by one call, if need be after {@link Duties#close} has returned.
     *
     * @param term the same object as in {@link #begin}
     */
    void end(Term term);
}

package io.gossip.duties;

/** A lock that this member has acquired. */
public interface DutyLock extends Term, AutoCloseable {
    /** Releases the lock without waiting for the voters. Idempotent; any thread may call it. */
    @Override
    void close();
}

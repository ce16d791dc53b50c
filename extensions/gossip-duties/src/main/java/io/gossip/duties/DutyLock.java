package io.gossip.duties;

/** A lock that this member has. */
public interface DutyLock extends Term, AutoCloseable {
    /** Gives it back. Waits for nobody; idempotent, any thread. */
    @Override
    void close();
}

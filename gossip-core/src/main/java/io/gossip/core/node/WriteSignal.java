package io.gossip.core.node;

import java.lang.invoke.VarHandle;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.concurrent.EpochClock;

/**
 * Tells the protocol thread that this node's record was written. Only the writer that raises the signal wakes that thread, so
 * a write costs one volatile read while the signal stays raised. While no protocol runs, each writer notifies the listeners
 * itself.
 *
 * <p>No write is missed: a writer publishes before it reads the signal, and the protocol thread lowers the signal before it
 * reads the record.
 */
final class WriteSignal {
    private final NodeMemory memory;
    private final EpochClock clock;
    private final AtomicBoolean isRaised = new AtomicBoolean();
    private volatile boolean hasProtocol;
    private volatile long lastWriteMs;

    WriteSignal(final NodeMemory memory, final EpochClock clock) {
        this.memory = memory;
        this.clock = clock;
        this.lastWriteMs = clock.time();
    }

    /** Called by a writer after its write has become visible. */
    void raise() {
        if (!hasProtocol) {
            noteTime();
            memory.wake();
            memory.keyListener().onOwnWrite();
        } else if (!isRaised.get() && !isRaised.getAndSet(true)) {
            noteTime();
            memory.wake();
        }
    }

    /** Lets the next writer wake the protocol thread, which must check for writes once more before it sleeps. */
    void lower() {
        if (isRaised.get()) {
            isRaised.set(false);
            VarHandle.fullFence(); // the record's commit word is not a volatile variable
        }
    }

    /** Notifies the listeners once for all the changes that the protocol thread has picked up. */
    void announce() {
        if (isRaised.get()) {
            noteTime();
        }
        memory.keyListener().onOwnWrite();
    }

    boolean hasProtocol() {
        return hasProtocol;
    }

    void onProtocolStarted() {
        hasProtocol = true;
    }

    void onProtocolEnded() {
        hasProtocol = false;
        announce();
        lower();
    }

    /** Returns the time of the last write in epoch milliseconds. During a series of writes it is that of the last pick-up. */
    long lastWriteMs() {
        return lastWriteMs;
    }

    private void noteTime() {
        final long nowMs = clock.time();
        if (nowMs != lastWriteMs) { // a volatile store costs a fence
            lastWriteMs = nowMs;
        }
    }
}

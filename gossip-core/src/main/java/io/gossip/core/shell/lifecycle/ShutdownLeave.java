package io.gossip.core.shell.lifecycle;

import io.gossip.GossipException;
import io.gossip.Gossiper;
import io.gossip.core.shell.monitoring.ShutdownLogger;
import io.gossip.core.shell.storage.JournalAgent;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Lets a node say good-bye when the JVM ends, unless it is closed before. Any thread. */
public final class ShutdownLeave implements Runnable {
    /** For what follows the good-bye. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    private static final long POLL_NS = 5_000_000;

    private final Gossiper node;
    private final Optional<JournalAgent> journal;
    private final Duration timeout;
    private Thread hook;
    private volatile Thread leaving;
    private volatile boolean wasPostponed;
    private volatile boolean isClosing;

    public ShutdownLeave(final Gossiper node, final Optional<JournalAgent> journal, final Duration timeout) {
        this.node = node;
        this.journal = journal;
        this.timeout = timeout;
    }

    /** From now on; without effect when it is so already, or the JVM is ending. */
    public synchronized void begin() {
        if (hook != null) {
            return;
        }
        final Thread made = new Thread(this, "gossip-" + node.nodeId() + "-leave");
        try {
            Runtime.getRuntime().addShutdownHook(made);
            hook = made;
        } catch (final IllegalStateException e) {
            // The JVM is ending. Who starts a node now has to stop it.
        }
    }

    /** Removes the hook because the node is closing, and lets a postponed leave finish first. */
    public void end() {
        removeHook();
        isClosing = true;
        if (wasPostponed && !Thread.currentThread().equals(leaving)) {
            awaitLeave();
        }
    }

    /**
     * Waits while the condition holds and the node is not being closed, if the caller is the leave of a JVM shutdown.
     *
     * @return the nanoseconds that it waited
     */
    public long postponeWhile(final BooleanSupplier condition) {
        final long startNs = System.nanoTime();
        while (Thread.currentThread().equals(leaving) && !isClosing && condition.getAsBoolean()) {
            wasPostponed = true;
            LockSupport.parkNanos(POLL_NS);
        }
        return System.nanoTime() - startNs;
    }

    private synchronized void removeHook() {
        if (hook != null) {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (final IllegalStateException e) {
                // The JVM is ending, and this may be the hook itself.
            }
            hook = null;
        }
    }

    /** The JVM waits for this alone, so nothing of the application's runs here: it may hang, or call {@code System.exit}, which is the same by now. */
    @Override
    public void run() {
        ShutdownLogger.onJvmEnding();
        leaving = new Thread(this::leave, "gossip-" + node.nodeId() + "-farewell");
        leaving.setDaemon(true);
        try {
            leaving.start();
            awaitLeave();
        } catch (final OutOfMemoryError e) {
            // No thread to be had.
            leave();
        }
        // The disk has its own time.
        journal.ifPresent(wasPostponed && !isClosing ? JournalAgent::flush : JournalAgent::close);
    }

    private void awaitLeave() {
        try {
            TimeUnit.NANOSECONDS.timedJoin(leaving, timeout.plus(GRACE).toNanos());
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void leave() {
        try {
            node.stop(timeout);
        } catch (final GossipException e) {
            // It does not run, or another thread stops it.
        } finally {
            node.close();
        }
    }
}

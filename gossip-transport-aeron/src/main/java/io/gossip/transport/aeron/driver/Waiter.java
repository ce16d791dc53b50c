package io.gossip.transport.aeron.driver;

import io.gossip.core.net.tcp.OpenSockets;
import io.gossip.core.net.tcp.ReadyListener;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Blocks the thread of one node until one of its sockets is ready or another thread signals it. The sockets are the node's TCP sockets and
 * the socket on which an embedded driver receives for it. Only {@link #signal} may be called by other threads.
 *
 * <p>No signal is lost if the node calls {@link #clearSignal}, then checks for work, and then waits: the signaller sets the flag before it
 * reads the waiting state, and the node publishes the waiting state before it reads the flag.
 */
public final class Waiter {
    /** The resolution of a selector's timeout. */
    public static final long SELECT_RESOLUTION_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final OpenSockets sockets;
    private final LongSupplier clock;
    private final DriverEvents events;
    private final List<SelectionKey> ready = new ArrayList<>();
    private final ReadyListener driverListener = (operations, nowNs) -> isDriverReadable = true;
    private volatile SelectionKey driverKey;
    private volatile boolean isSignalled;
    private volatile boolean isSelecting;
    private volatile Thread parked;
    private boolean isDriverReadable;
    private long selectedNs;

    /**
     * Creates a waiter.
     *
     * @param sockets the node's selector, whose keys have a {@link ReadyListener} attached
     * @param clock the transport's clock
     * @param events receives failures of the selector
     */
    public Waiter(final OpenSockets sockets, final LongSupplier clock, final DriverEvents events) {
        this.sockets = sockets;
        this.clock = clock;
        this.events = events;
    }

    /** Ends the current wait, or the next one unless the signal is cleared first. Makes a system call only if the node is waiting. */
    public void signal() {
        isSignalled = true;
        if (isSelecting) {
            sockets.wakeup();
        } else {
            LockSupport.unpark(parked);
        }
    }

    /** Discards earlier signals. */
    public void clearSignal() {
        isSignalled = false;
    }

    /**
     * Waits for a signal or a socket, and handles the sockets that are ready.
     *
     * @param timeoutNs positive; rounded up to {@link #SELECT_RESOLUTION_NS}
     */
    public void select(final long timeoutNs) {
        isSelecting = true;
        try {
            if (!isSignalled) {
                collect(1 + (timeoutNs - 1) / SELECT_RESOLUTION_NS);
            }
        } finally {
            isSelecting = false;
        }
        dispatch();
    }

    /**
     * Waits for a signal only. This is for pauses that are too short for a selector.
     *
     * @param timeoutNs the longest wait
     */
    public void park(final long timeoutNs) {
        parked = Thread.currentThread();
        if (!isSignalled) {
            LockSupport.parkNanos(this, timeoutNs);
        }
        parked = null;
    }

    /**
     * Handles ready sockets without waiting. A select is a system call, so a spinning caller makes at most one per millisecond.
     *
     * @param nowNs the current time
     */
    public void pollSockets(final long nowNs) {
        if (nowNs - selectedNs >= SELECT_RESOLUTION_NS) {
            collect(0);
            dispatch();
        }
    }

    private void collect(final long timeoutMs) {
        ready.clear();
        try {
            sockets.select(ready, timeoutMs);
        } catch (final IOException e) {
            events.onDriverError(e);
        }
        selectedNs = clock.getAsLong();
    }

    @SuppressWarnings("ReferenceEquality") // the listener is a sentinel
    private void dispatch() {
        for (int i = 0; i < ready.size(); i++) {
            final SelectionKey key = ready.get(i);
            if (key.attachment() == driverListener) {
                // Another thread may cancel this key at any time, so its ready set is not read.
                driverListener.onReady(SelectionKey.OP_READ, selectedNs);
            } else if (key.isValid()) {
                ((ReadyListener) key.attachment()).onReady(key.readyOps(), selectedNs);
            }
        }
        ready.clear();
    }

    /** {@return whether a datagram has arrived for the driver since the last call} */
    public boolean takeDriverReadable() {
        final boolean wasReadable = isDriverReadable;
        isDriverReadable = false;
        return wasReadable;
    }

    /** Adds the driver's socket to the selector. The driver still owns it. Called by whichever thread invokes the driver. */
    void watchDriverSocket(final DatagramChannel channel) {
        try {
            driverKey = channel.register(sockets.selector(), SelectionKey.OP_READ, driverListener);
            // A select in progress does not see a new key.
            signal();
        } catch (final ClosedChannelException | ClosedSelectorException e) {
            // The node has been closed while the driver was opening its socket.
        }
    }

    /** Removes the socket of a driver that this node no longer invokes, because it could stay readable forever. */
    void unwatchDriverSocket() {
        final SelectionKey key = driverKey;
        if (key != null) {
            key.cancel();
        }
    }
}

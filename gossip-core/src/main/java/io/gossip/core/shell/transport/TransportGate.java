package io.gossip.core.shell.transport;

import io.gossip.GossipException;
import io.gossip.LifecycleException;
import io.gossip.NodeAddress;
import io.gossip.core.node.Gate;
import io.gossip.spi.Lane;
import io.gossip.spi.PacketHandler;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportLayer;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;

/**
 * A transport that can be opened and shut again: one after the other of the provider's, and none in between.
 *
 * <p>Assumption: opened, shut and used on the protocol thread; woken and closed by any. Guarantee: once closed nothing of
 * it stays open, and a wake-up at any moment ends a present or the next wait, or is seen by the doorbell that was rung
 * before it.
 */
public final class TransportGate extends TransportLayer implements Gate {
    private final Supplier<Transport> opener;
    private final Shut shut;
    private final Object move = new Object();
    private boolean isClosed;
    private volatile boolean isPutOff;

    /**
     * @param opener opens one of the provider's; may throw
     * @param addressWhenShut shown while there is none
     */
    public TransportGate(final Supplier<Transport> opener, final NodeAddress addressWhenShut) {
        this(opener, new Shut(addressWhenShut));
    }

    private TransportGate(final Supplier<Transport> opener, final Shut shut) {
        super(shut);
        this.opener = opener;
        this.shut = shut;
    }

    @Override
    public Transport transport() {
        return this;
    }

    @Override
    public void open() {
        if (!isOpen()) {
            // Not under the lock: it may take its time, and nobody shall wait for it to close or wake up.
            take(opener.get());
        }
    }

    /**
     * Uses a transport that is open already; the gate is shut.
     *
     * @throws LifecycleException when the gate was closed meanwhile, and the transport with it
     */
    public void take(final Transport opened) {
        synchronized (move) {
            if (!isClosed) {
                replace(opened);
                return;
            }
        }
        opened.close();
        throw new LifecycleException("the transport was closed while it was opening, address=" + shut.address);
    }

    /** It cannot be opened for the start: the node is to try later. */
    public void putOff() {
        isPutOff = true;
    }

    @Override
    public boolean isPutOff() {
        return isPutOff;
    }

    @Override
    public void shut() {
        synchronized (move) {
            if (isOpen()) {
                replace(shut).close();
            }
        }
    }

    @Override
    public boolean isOpen() {
        return inner() != shut;
    }

    @Override
    public void close() {
        synchronized (move) {
            isClosed = true;
            // Also where one is open: nobody waits behind a closed gate.
            shut.close();
            inner().close();
        }
    }

    /** What there is while the gate is shut: nothing leaves or comes in, and a wait ends with a wake-up. */
    private static final class Shut implements Transport {
        private final NodeAddress address;
        private final Semaphore rings = new Semaphore(0);
        private volatile boolean isClosed;

        Shut(final NodeAddress address) {
            this.address = address;
        }

        @Override
        public NodeAddress localAddress() {
            return address;
        }

        @Override
        public int maxPacketLength() {
            throw notOpen();
        }

        @Override
        public int maxReliableLength() {
            throw notOpen();
        }

        @Override
        public int envelopeLength() {
            throw notOpen();
        }

        private GossipException notOpen() {
            return new GossipException("not open, address=" + address);
        }

        @Override
        public int send(
                final Lane lane,
                final NodeAddress destination,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            return CLOSED;
        }

        @Override
        public int poll(final PacketHandler handler, final int limit) {
            return 0;
        }

        @Override
        public void await(final long timeoutNs) {
            if (timeoutNs <= 0 || isClosed) {
                return;
            }
            try {
                rings.tryAcquire(timeoutNs, TimeUnit.NANOSECONDS);
                rings.drainPermits();
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        /** One is enough for the next wait; they would add up where nobody waits. */
        @Override
        public void wakeup() {
            if (rings.availablePermits() == 0) {
                rings.release();
            }
        }

        @Override
        public void close() {
            isClosed = true;
            wakeup();
        }
    }
}

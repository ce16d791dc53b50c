package io.gossip.core.shell.lifecycle;

import io.gossip.spi.Transport;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Tells the protocol thread that there is something to pick up: a command, a write, a declaration. Rung by any thread,
 * after what is to be seen was written; answered by the protocol thread, before it looks.
 */
final class Doorbell implements Runnable {
    private final Transport transport;
    private final AtomicBoolean isRung = new AtomicBoolean();

    Doorbell(final Transport transport) {
        this.transport = transport;
    }

    @Override
    public void run() {
        isRung.set(true);
        transport.wakeup();
    }

    boolean isRung() {
        return isRung.get();
    }

    /**
     * Whatever is written from now on rings again.
     *
     * @return whether it was rung since the last time
     */
    boolean answer() {
        return isRung.getAndSet(false);
    }
}

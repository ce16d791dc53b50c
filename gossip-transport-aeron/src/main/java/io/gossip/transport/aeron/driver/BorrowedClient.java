package io.gossip.transport.aeron.driver;

import io.aeron.Aeron;
import io.gossip.spi.TransportException;
import java.util.function.Supplier;
import org.agrona.concurrent.NoOpLock;

/** The application's Aeron client. The transport does not close it, and runs neither its conductor nor its driver. */
public final class BorrowedClient implements DriverConnection {
    private final Aeron aeron;

    private BorrowedClient(final Aeron aeron) {
        this.aeron = aeron;
    }

    /**
     * {@return a connection over the client that the application supplies now}
     *
     * @param clients the application's code
     * @throws TransportException when the client is missing, closed or not thread-safe
     */
    public static DriverConnection open(final Supplier<Aeron> clients) {
        final Aeron aeron = clients.get();
        if (aeron == null || aeron.isClosed()) {
            throw new TransportException(
                    "the application's Aeron client is not open, client=" + (aeron == null ? "null" : "closed")
                            + "; supply a connected client",
                    null);
        }
        if (aeron.context().clientLock() instanceof NoOpLock) {
            throw new TransportException(
                    "the application's Aeron client is not thread-safe, clientLock=NoOpLock; use the default lock, or"
                            + " let the transport connect to the same driver with the option aeronDirectory",
                    null);
        }
        return new BorrowedClient(aeron);
    }

    @Override
    public Aeron aeron() {
        return aeron;
    }

    @Override
    public boolean isLost() {
        return aeron.isClosed();
    }
}

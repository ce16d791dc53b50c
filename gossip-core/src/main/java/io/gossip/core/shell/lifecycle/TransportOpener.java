package io.gossip.core.shell.lifecycle;

import io.gossip.GossipException;
import io.gossip.NodeCounter;
import io.gossip.core.counters.NodeCounters;
import io.gossip.core.shell.monitoring.TransportCounters;
import io.gossip.core.shell.system.Futures;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportConfiguration;
import io.gossip.spi.TransportProvider;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Opens a node's transports. At a start, the caller may block. When the protocol thread reopens a transport, name resolution runs on
 * a background thread. Not thread-safe.
 */
public final class TransportOpener implements Supplier<Transport> {
    /** Long enough for a preparation that needs no name lookup. */
    private static final long PREPARE_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Supplier<TransportProvider> choice;
    private final TransportConfiguration configuration;
    private final UnaryOperator<TransportConfiguration> completion;
    private final TransportCounters opened;
    private final NodeCounters counters;
    private final Executor threads;
    /** Null while nothing is being prepared. */
    private CompletableFuture<TransportConfiguration> preparation;

    /**
     * Creates an opener.
     *
     * @param choice finds the provider
     * @param completion fills in missing settings, and may block
     * @param opened is notified of each opened transport
     * @param threads runs blocking preparations
     */
    public TransportOpener(
            final Supplier<TransportProvider> choice,
            final TransportConfiguration configuration,
            final UnaryOperator<TransportConfiguration> completion,
            final TransportCounters opened,
            final NodeCounters counters,
            final Executor threads) {
        this.choice = choice;
        this.configuration = configuration;
        this.completion = completion;
        this.opened = opened;
        this.counters = counters;
        this.threads = threads;
    }

    /**
     * Opens a transport, and may block.
     *
     * @throws GossipException if the transport is unknown or cannot be opened
     */
    Transport open() {
        return open(false);
    }

    /**
     * Opens a transport on the protocol thread.
     *
     * @throws GossipException if that fails or the preparation is not finished; the caller should retry
     */
    @Override
    public Transport get() {
        return open(true);
    }

    private Transport open(final boolean isProtocolThread) {
        try {
            final TransportProvider provider = choice.get();
            final Transport transport =
                    provider.open(isProtocolThread ? prepared(provider) : completion.apply(configuration));
            if (transport == null) {
                throw new GossipException("the provider opened no transport, transport='" + provider.name() + "'");
            }
            opened.onOpen(transport);
            return transport;
        } catch (final RuntimeException | Error e) {
            counters.increment(NodeCounter.TRANSPORT_OPENS_FAILED);
            throw e;
        }
    }

    private TransportConfiguration prepared(final TransportProvider provider) {
        if (preparation == null) {
            preparation =
                    CompletableFuture.supplyAsync(() -> provider.prepare(completion.apply(configuration)), threads);
        }
        try {
            Futures.await(preparation, PREPARE_TIMEOUT_NS);
        } catch (final InterruptedException e) {
            // The protocol thread ignores interrupts, and retries later.
        }
        if (!preparation.isDone()) {
            throw new GossipException("the bind address is still being looked up, bind=" + configuration.bind());
        }
        final CompletableFuture<TransportConfiguration> done = preparation;
        preparation = null;
        return Run.valueOf(done);
    }
}

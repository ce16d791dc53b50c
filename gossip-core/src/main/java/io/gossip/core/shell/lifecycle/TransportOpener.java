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
 * Opens the transports of a node: at a start for the caller, who may wait, later for the protocol thread, which may not: what
 * takes long, the look-up of a name to bind to, is done on another thread then. One thread at a time.
 */
public final class TransportOpener implements Supplier<Transport> {
    /** Enough where there is nothing to look up. */
    private static final long PATIENCE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Supplier<TransportProvider> choice;
    private final TransportConfiguration configuration;
    private final UnaryOperator<TransportConfiguration> completion;
    private final TransportCounters opened;
    private final NodeCounters counters;
    private final Executor threads;
    /** Null while nothing is being prepared. */
    private CompletableFuture<TransportConfiguration> preparation;

    /**
     * @param choice finds the provider
     * @param configuration to open them with
     * @param completion adds to it what the user left out; may wait
     * @param opened told of each transport
     * @param counters where failures are counted
     * @param threads may be made to wait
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
     * Opens one; may wait.
     *
     * @throws GossipException when there is no such transport, or it cannot be opened
     */
    Transport open() {
        return open(false);
    }

    /**
     * Opens one on the protocol thread.
     *
     * @throws GossipException likewise, or when it takes longer: to be tried again
     */
    @Override
    public Transport get() {
        return open(true);
    }

    private Transport open(final boolean isHurried) {
        try {
            final TransportProvider provider = choice.get();
            final Transport transport = provider.open(isHurried ? prepared(provider) : completion.apply(configuration));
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
            Futures.await(preparation, PATIENCE_NS);
        } catch (final InterruptedException e) {
            // Means nothing on this thread; there is another time.
        }
        if (!preparation.isDone()) {
            throw new GossipException("the bind address is still being looked up, bind=" + configuration.bind());
        }
        final CompletableFuture<TransportConfiguration> done = preparation;
        preparation = null;
        return Run.valueOf(done);
    }
}

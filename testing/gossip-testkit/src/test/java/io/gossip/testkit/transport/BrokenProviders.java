package io.gossip.testkit.transport;

import io.gossip.NodeAddress;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportConfiguration;
import io.gossip.spi.TransportProvider;

/** Providers with mistakes, as the contract meets them. */
final class BrokenProviders {
    private BrokenProviders() {}

    /** Has a capital in its name, is not registered, ignores its whole configuration, and prepares nothing that can be opened. */
    static class Careless extends TransportProviderContract implements TransportProvider {
        private final VirtualTransportContractTest network = new VirtualTransportContractTest();

        @Override
        protected TransportProvider provider() {
            return this;
        }

        @Override
        public String name() {
            return "Careless";
        }

        @Override
        public Transport open(final TransportConfiguration configuration) {
            return network.open();
        }

        @Override
        public TransportConfiguration prepare(final TransportConfiguration configuration) {
            throw new UnsupportedOperationException();
        }

        @Override
        protected NodeAddress bindAddress() {
            return new NodeAddress("10.0.0.1", 0);
        }
    }

    /** Cannot advertise another address, and does not say so to the user. */
    static class Silent extends Careless {
        @Override
        protected boolean supportsAdvertise() {
            return false;
        }
    }
}

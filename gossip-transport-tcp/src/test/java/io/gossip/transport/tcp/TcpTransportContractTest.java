package io.gossip.transport.tcp;

import io.gossip.spi.TransportProvider;
import io.gossip.testkit.transport.TransportProviderContract;

class TcpTransportContractTest extends TransportProviderContract {
    @Override
    protected boolean testsOptionalMethods() {
        return true;
    }

    @Override
    protected TransportProvider provider() {
        return new TcpTransportProvider();
    }
}

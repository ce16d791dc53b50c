package pipe;

import io.gossip.spi.TransportProvider;
import io.gossip.testkit.transport.TransportProviderContract;

/** The pipe transport and its provider pass the whole contract. */
class PipeTransportTest extends TransportProviderContract {
    @Override
    protected TransportProvider provider() {
        return new PipeTransportProvider();
    }

    @Override
    protected boolean supportsAdvertise() {
        return false;
    }

    @Override
    protected boolean testsOptionalMethods() {
        return true;
    }
}

package io.gossip.core.shell.transport;

import io.gossip.core.node.NodeMemory;
import io.gossip.core.seal.NetworkFilter;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportProvider;
import io.gossip.spi.address.IpNetwork;
import java.util.List;
import org.agrona.concurrent.NanoClock;

/**
 * From where a node takes packets.
 *
 * @param networks as in {@code 10.0.0.0/8}, checked
 * @param clock monotonic
 * @param memory the node's
 */
public record AllowedNetworks(List<String> networks, NanoClock clock, NodeMemory memory) {
    /** @return the same, whose transports hand over nothing from elsewhere */
    public TransportProvider filtering(final TransportProvider provider) {
        return new LayeredProvider(provider, this::filter);
    }

    private Transport filter(final Transport opened) {
        return new NetworkFilter(
                opened,
                networks.stream().map(IpNetwork::parse).toList(),
                clock,
                memory.counters(),
                memory.openFindings());
    }
}

package io.gossip.core.shell.transport;

import io.gossip.core.node.NodeMemory;
import io.gossip.core.seal.NetworkFilter;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportProvider;
import io.gossip.spi.address.IpNetwork;
import java.util.List;
import org.agrona.concurrent.NanoClock;

/**
 * Restricts a node's transports to packets from the given networks.
 *
 * @param networks validated CIDR blocks, such as {@code 10.0.0.0/8}
 * @param clock a monotonic clock
 * @param memory supplies the node's counters and findings
 */
public record AllowedNetworks(List<String> networks, NanoClock clock, NodeMemory memory) {
    /** Wraps a provider so that its transports drop packets from other networks. */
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

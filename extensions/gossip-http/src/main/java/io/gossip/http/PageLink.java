package io.gossip.http;

import io.gossip.NodeAddress;
import io.gossip.spi.name.Names;
import java.util.Optional;
import java.util.Set;

/** Builds the link to a peer's status page. */
final class PageLink {
    private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::", "0:0:0:0:0:0:0:0");

    private PageLink() {}

    /**
     * @param page the HTTP bind address that the peer reports
     * @param member the peer's gossip address
     * @param here this node's gossip address
     * @param isLocalClient whether the browser runs on this machine
     * @return the URL; empty if the browser would not reach that peer's page
     */
    static Optional<String> of(
            final NodeAddress page,
            final Optional<NodeAddress> member,
            final NodeAddress here,
            final boolean isLocalClient) {
        final String machine = member.map(NodeAddress::host).orElse("");
        final String host = WILDCARDS.contains(page.host()) ? machine : page.host();
        final boolean isOnThisMachine = Request.isLoopback(machine) || machine.equals(here.host());
        final boolean isReached = !Request.isLoopback(host) || (isLocalClient && isOnThisMachine);
        // Browsers do not accept an IPv6 zone, as in fe80::1%eth0, in a URL.
        return isReached && !host.isEmpty() && host.indexOf('%') < 0 && Names.isHost(host)
                ? Optional.of("http://" + new NodeAddress(host, page.port()) + '/')
                : Optional.empty();
    }
}

package io.gossip.http;

import io.gossip.NodeAddress;
import io.gossip.spi.name.Words;
import java.util.Optional;
import java.util.Set;

/** Where a browser finds the page of another member. */
final class PageLink {
    private static final Set<String> EVERYWHERE = Set.of("0.0.0.0", "::", "0:0:0:0:0:0:0:0");

    private PageLink() {}

    /**
     * @param page where it listens, as that member says
     * @param member where that member gossips
     * @param here where this node does
     * @param isFromHere whether the browser is on this machine
     * @return what it opens; empty where it would reach another page, or none
     */
    static Optional<String> of(
            final NodeAddress page,
            final Optional<NodeAddress> member,
            final NodeAddress here,
            final boolean isFromHere) {
        final String machine = member.map(NodeAddress::host).orElse("");
        final String host = EVERYWHERE.contains(page.host()) ? machine : page.host();
        final boolean isOnThisMachine = Request.isLoopback(machine) || machine.equals(here.host());
        final boolean isReached = !Request.isLoopback(host) || (isFromHere && isOnThisMachine);
        // A zone such as fe80::1%eth0 has no place in an address of the web.
        return isReached && !host.isEmpty() && host.indexOf('%') < 0 && Words.isHost(host)
                ? Optional.of("http://" + new NodeAddress(host, page.port()) + '/')
                : Optional.empty();
    }
}

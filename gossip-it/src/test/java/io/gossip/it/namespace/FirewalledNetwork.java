package io.gossip.it.namespace;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Numbered hosts around a router with a stateful firewall, each in its own network namespace. The firewall admits new connections, and
 * silently drops the TCP segments of unknown ones. It needs Linux, root, iproute2, nftables and conntrack. Not thread-safe.
 */
public final class FirewalledNetwork implements AutoCloseable {
    private static final String ROUTER = "router";
    private static final String RULES = """
            add table ip firewall
            add chain ip firewall cuts { type filter hook forward priority 0; }
            add chain ip firewall tracked { type filter hook forward priority 1; }
            add rule ip firewall tracked ct state established,related accept
            add rule ip firewall tracked tcp flags & (syn|ack) != syn drop
            """;

    private final Namespaces hosts = new Namespaces();

    /** Creates the network, or throws an {@link IllegalStateException} and leaves nothing behind. */
    public FirewalledNetwork(final int hostCount) {
        try {
            hosts.add(ROUTER);
            hosts.run(ROUTER, "sh", "-c", "echo 1 > /proc/sys/net/ipv4/ip_forward");
            hosts.run(ROUTER, "nft", RULES);
            for (int host = 0; host < hostCount; host++) {
                add(host);
            }
        } catch (final IllegalStateException e) {
            hosts.close();
            throw e;
        }
    }

    /** Returns the reason why this system cannot create such a network, if there is one. */
    public static Optional<String> obstacle() {
        try (FirewalledNetwork trial = new FirewalledNetwork(1)) {
            trial.forgetConnections();
            return Optional.empty();
        } catch (final IllegalStateException e) {
            return Optional.of("needs Linux, root, ip, nft and conntrack: " + e.getMessage());
        }
    }

    private void add(final int host) {
        final String name = name(host);
        final String gateway = "10.78." + host + ".1";
        hosts.add(name);
        hosts.join(ROUTER, name, name, "eth0");
        hosts.ip(ROUTER, "addr add " + gateway + "/24 dev " + name);
        hosts.ip(ROUTER, "link set " + name + " up");
        hosts.ip(name, "addr add " + address(host) + "/24 dev eth0");
        hosts.ip(name, "link set eth0 up");
        hosts.ip(name, "route add default via " + gateway);
    }

    private static String name(final int host) {
        return "host" + host;
    }

    /** Returns the IP address of a host. */
    public static String address(final int host) {
        return "10.78." + host + ".2";
    }

    /** Returns the words that run the command after them on a host. */
    public List<String> commandPrefix(final int host) {
        return hosts.commandPrefix(name(host));
    }

    /** Drops all UDP datagrams between the hosts from now on. */
    public void dropUdp() {
        hosts.run(ROUTER, "nft", "insert rule ip firewall tracked meta l4proto udp drop");
    }

    /** Drops all new TCP connections between the hosts from now on, except those to one port. */
    public void admitOnlyTcpPort(final int port) {
        hosts.run(
                ROUTER,
                "nft",
                "insert rule ip firewall tracked tcp flags & (syn|ack) == syn tcp dport != " + port + " drop");
    }

    /** Runs a command on a host, and throws an {@link IllegalStateException} if it fails. */
    public void run(final int host, final String... command) {
        hosts.run(name(host), command);
    }

    /** Drops all packets between the given hosts and the others. */
    public void partition(final Collection<Integer> side) {
        final String set = side.stream().map(FirewalledNetwork::address).collect(Collectors.joining(",", "{", "}"));
        hosts.run(ROUTER, "nft", "add rule ip firewall cuts ip saddr " + set + " ip daddr != " + set + " drop");
        hosts.run(ROUTER, "nft", "add rule ip firewall cuts ip daddr " + set + " ip saddr != " + set + " drop");
    }

    /** Ends all partitions. */
    public void heal() {
        hosts.run(ROUTER, "nft", "flush chain ip firewall cuts");
    }

    /** Discards the firewall's state, as a failover does. */
    public void forgetConnections() {
        hosts.run(ROUTER, "conntrack", "--flush");
    }

    @Override
    public void close() {
        hosts.close();
    }
}

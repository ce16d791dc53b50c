package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.GossipEvent;
import io.gossip.NodeAddress;
import io.gossip.it.namespace.NetworkNamespaces;
import io.gossip.it.namespace.NetworkNamespaces.Side;
import io.gossip.it.node.NodeState;
import io.gossip.it.node.RemoteCluster;
import io.gossip.it.node.RemoteNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Processes on two hosts with a network between them that has its ways. */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Order(2)
@Tag("long")
class PathIT {
    @BeforeAll
    static void requireNamespaces() {
        final Optional<String> obstacle = NetworkNamespaces.obstacle();
        obstacle.ifPresent(reason -> System.out.println("SKIPPED, no network namespaces here: " + reason));
        assumeTrue(obstacle.isEmpty(), () -> obstacle.orElseThrow());
    }

    /** Each host has a name of its own for the interface by which it reaches the others. */
    @ParameterizedTest
    @MethodSource(TransportUnderTest.OF_THIS_RUN)
    void shouldMeetAtLinkLocalAddressesWhateverTheInterfacesAreCalled(final TransportUnderTest transport) {
        try (NetworkNamespaces hosts = NetworkNamespaces.create();
                RemoteCluster cluster = RemoteCluster.toleratingPauses(transport)) {
            final RemoteNode a = cluster.launch(
                    cluster.settings("a").withBind(Side.LEFT.linkLocalPort(7001)), hosts.commandPrefix(Side.LEFT));
            final RemoteNode b = cluster.launch(
                    cluster.settings("b").withBind(Side.RIGHT.linkLocalPort(7002)), hosts.commandPrefix(Side.RIGHT));
            final RemoteNode c = cluster.launch(
                    cluster.settings("c").withBind(Side.RIGHT.linkLocalPort(7003)), hosts.commandPrefix(Side.RIGHT));
            a.start();
            b.start(a.address());
            c.start(b.address());
            a.set("key", "x".repeat(5_000));
            c.set("key", "short");
            RemoteCluster.awaitAgreement(
                    Map.of("a/key", NodeState.shown("x".repeat(5_000)), "c/key", "short"), a, b, c);
        }
    }

    /** Two nodes on two hosts, which have met; then something happens to the network, and each writes. */
    private static void writeAfter(
            final TransportUnderTest transport,
            final Consumer<NetworkNamespaces> change,
            final int length,
            final String... expectedProblems) {
        try (NetworkNamespaces hosts = NetworkNamespaces.create();
                RemoteCluster cluster = RemoteCluster.toleratingPauses(transport)) {
            final RemoteNode a = cluster.launch(
                    cluster.settings("a").withBind(Side.LEFT.port(7001)), hosts.commandPrefix(Side.LEFT));
            final RemoteNode b = cluster.launch(
                    cluster.settings("b").withBind(Side.RIGHT.port(7002)), hosts.commandPrefix(Side.RIGHT));
            a.start();
            b.start(a.address());
            RemoteCluster.awaitAgreement(Map.of(), a, b);

            change.accept(hosts);
            final String value = "x".repeat(length);
            a.set("long", value);
            a.set("short", "behind");
            b.set("long", value);
            RemoteCluster.awaitAgreement(
                    Map.of("a/long", NodeState.shown(value), "a/short", "behind", "b/long", NodeState.shown(value)),
                    a,
                    b);
            for (final String problem : expectedProblems) {
                RemoteCluster.awaitProblem(problem, a, b);
            }
            for (final RemoteNode node : new RemoteNode[] {a, b}) {
                assertEquals(0, node.eventsSeen(GossipEvent.MemberFailed.class), node::id);
            }
        }
    }

    @Test
    void shouldCarryLongValuesInDatagramsWhereTcpIsFiltered() {
        writeAfter(TransportUnderTest.UDP, hosts -> hosts.filter("tcp"), 1_300, "streams-lost");
    }

    @Test
    void shouldCarryLongValuesOverAeronWhereTcpIsFiltered() {
        writeAfter(TransportUnderTest.AERON, hosts -> hosts.filter("tcp"), 1_300);
    }

    @Test
    void shouldCarryValuesOverTcpWhereUdpIsFiltered() {
        writeAfter(TransportUnderTest.UDP, hosts -> hosts.filter("udp"), 1_300, "datagrams-lost");
    }

    /** Neither a full datagram gets through nor a full segment of TCP, and no ICMP tells of it. */
    @ParameterizedTest
    @MethodSource(TransportUnderTest.OF_THIS_RUN)
    void shouldCarryLongValuesThroughATunnelThatTellsNobody(final TransportUnderTest transport) {
        assumeTrue(
                transport != TransportUnderTest.TCP,
                "TCP joins short packets into full segments, so it needs the right MTU");
        writeAfter(transport, hosts -> hosts.narrow(1_280), 5_000, "long-packets-lost");
    }

    /** Debian and others map the name of a machine to 127.0.1.1. */
    @ParameterizedTest
    @MethodSource(TransportUnderTest.OF_THIS_RUN)
    void shouldWarnWhenBoundByANameThatMeansThisMachineOnly(
            final TransportUnderTest transport, @TempDir final Path directory) throws IOException {
        final Path names = Files.writeString(directory.resolve("hosts"), "127.0.1.1 web-1\n");
        try (RemoteCluster cluster = RemoteCluster.toleratingPauses(transport)) {
            final RemoteNode node = cluster.launch(
                    cluster.settings("a").withBind(new NodeAddress("web-1", 0)),
                    List.of(),
                    List.of("-Djdk.net.hosts.file=" + names));
            node.start();
            RemoteCluster.awaitProblem("bound-to-loopback", node);
            final RemoteNode other = cluster.launch(
                    cluster.settings("b").withBind(new NodeAddress("web-1", 0)),
                    List.of(),
                    List.of("-Djdk.net.hosts.file=" + names));
            other.start(node.address());
            other.set("key", "value");
            RemoteCluster.awaitAgreement(Map.of("b/key", "value"), node, other);
        }
    }
}

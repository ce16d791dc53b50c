package io.gossip.it;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.NodeAddress;
import io.gossip.it.namespace.NetworkNamespaces;
import io.gossip.it.namespace.NetworkNamespaces.Side;
import io.gossip.it.node.RemoteCluster;
import io.gossip.it.node.RemoteNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * One name for all nodes, as a service has it that is nothing but the addresses of its pods. Each process has a file of hosts
 * of its own, in which its own address comes first: that is the order in which the system sorts them.
 */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class SeedNameIT {
    private static final int PORT = 7_946;
    private static final NodeAddress SERVICE = new NodeAddress("pods.service", PORT);
    private static final NodeAddress A = Side.LEFT.port(PORT);
    private static final NodeAddress B = Side.RIGHT.port(PORT);
    private static final NodeAddress C = Side.RIGHT.port(1, PORT);

    @TempDir
    private Path hostsFiles;

    @BeforeAll
    static void requireNamespaces() {
        final Optional<String> obstacle = NetworkNamespaces.obstacle();
        obstacle.ifPresent(reason -> System.out.println("SKIPPED, no network namespaces here: " + reason));
        assumeTrue(obstacle.isEmpty(), () -> obstacle.orElseThrow());
    }

    private void setHosts(final String node, final NodeAddress... inThisOrder) throws IOException {
        Files.writeString(
                hostsFiles.resolve(node),
                Stream.of(inThisOrder)
                        .map(address -> address.host() + " " + SERVICE.host())
                        .collect(Collectors.joining("\n")));
    }

    private RemoteNode launch(
            final RemoteCluster cluster, final NetworkNamespaces hosts, final String id, final NodeAddress bind) {
        return cluster.launch(
                cluster.settings(id).withBind(bind),
                hosts.commandPrefix(bind.equals(A) ? Side.LEFT : Side.RIGHT),
                List.of("-Djdk.net.hosts.file=" + hostsFiles.resolve(id), "-Dsun.net.inetaddr.ttl=1"));
    }

    /** Nodes that start at the same time are not listed yet when they ask for the first time; whoever comes later finds them at once. */
    @ParameterizedTest
    @MethodSource(TransportUnderTest.OF_THIS_RUN)
    void shouldMeetWhoeverIsBehindTheNameOfAllThenOrLater(final TransportUnderTest transport) throws IOException {
        setHosts("a", A);
        setHosts("b", B);
        setHosts("c", C, A, B);
        try (NetworkNamespaces hosts = NetworkNamespaces.create();
                RemoteCluster cluster = new RemoteCluster(transport)) {
            final RemoteNode a = launch(cluster, hosts, "a", A);
            final RemoteNode b = launch(cluster, hosts, "b", B);
            final RemoteNode c = launch(cluster, hosts, "c", C);
            a.start(SERVICE);
            b.start(SERVICE);
            RemoteCluster.await("each is alone", state -> state.statuses().size() == 1, a, b);
            setHosts("a", A, B, C);
            setHosts("b", B, A, C);
            RemoteCluster.awaitAgreement(Map.of(), a, b);
            c.start(SERVICE);
            RemoteCluster.awaitAgreement(Map.of(), a, b, c);
        }
    }
}

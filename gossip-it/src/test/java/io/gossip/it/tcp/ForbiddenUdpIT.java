package io.gossip.it.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.NodeAddress;
import io.gossip.it.TransportUnderTest;
import io.gossip.it.namespace.FirewalledNetwork;
import io.gossip.it.node.RemoteCluster;
import io.gossip.it.node.RemoteNode;
import io.gossip.it.process.FinishedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that bind to the wildcard address, in processes that may not create a UDP socket. */
@Tag("long")
@Tag("platform")
class ForbiddenUdpIT {
    private static final String SANDBOX = """
            #include <errno.h>
            #include <sys/socket.h>
            #include <sys/syscall.h>
            #include <unistd.h>

            int socket(int family, int type, int protocol) {
                if ((family == AF_INET || family == AF_INET6) && (type & 15) == SOCK_DGRAM) {
                    errno = EACCES;
                    return -1;
                }
                return syscall(SYS_socket, family, type, protocol);
            }
            """;

    @TempDir
    private Path directory;

    @BeforeEach
    void compileSandbox() throws IOException {
        final Optional<String> obstacle = FirewalledNetwork.obstacle();
        assumeTrue(obstacle.isEmpty(), obstacle::orElseThrow);
        Files.writeString(directory.resolve("sandbox.c"), SANDBOX);
        final FinishedProcess compiler = shell("cc -shared -fPIC -o sandbox.so sandbox.c");
        assumeTrue(compiler.exitCode() == 0, () -> "needs a C compiler: " + compiler);
        // Only on host 2 does the host name lead to the right address.
        Files.writeString(
                directory.resolve("hosts"),
                FirewalledNetwork.address(2) + " " + shell("uname -n").output());
    }

    @Test
    void shouldFindTheOwnAddressInTheSeedsByTheHostNameOrByConnecting() {
        try (FirewalledNetwork network = new FirewalledNetwork(3);
                RemoteCluster cluster = RemoteCluster.toleratingPauses(TransportUnderTest.TCP)) {
            final RemoteNode[] nodes = new RemoteNode[3];
            for (int host = 0; host < nodes.length; host++) {
                final List<String> prefix = new ArrayList<>(network.commandPrefix(host));
                prefix.addAll(List.of("env", "LD_PRELOAD=" + directory.resolve("sandbox.so")));
                nodes[host] = cluster.launch(
                        cluster.settings("n" + host).withBind(new NodeAddress("0.0.0.0", SealedHosts.PORT)),
                        prefix,
                        List.of("-Djdk.net.hosts.file=" + directory.resolve("hosts")));
            }
            nodes[0].start(addressOf(0));
            nodes[2].start(new NodeAddress("127.0.0.1", SealedHosts.PORT));
            nodes[1].start(addressOf(0), addressOf(2));
            for (int host = 0; host < nodes.length; host++) {
                assertEquals(addressOf(host), nodes[host].address());
            }
            RemoteCluster.awaitAgreement(SealedHosts.write("first", nodes), nodes);
        }
    }

    private static NodeAddress addressOf(final int host) {
        return new NodeAddress(FirewalledNetwork.address(host), SealedHosts.PORT);
    }

    private FinishedProcess shell(final String command) {
        return FinishedProcess.run(new ProcessBuilder("sh", "-c", command).directory(directory.toFile()));
    }
}

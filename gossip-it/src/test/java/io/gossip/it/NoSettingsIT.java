package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.it.namespace.Namespaces;
import io.gossip.it.namespace.NetworkNamespaces;
import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.PrintingProcess;
import io.gossip.it.process.UserClassPath;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The entry points without any settings, on machines with no, one and two addresses. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class NoSettingsIT {
    private static final String HOST = "laptop";
    private static final String ERROR = "bound to all addresses, so an advertise address is needed";

    @BeforeAll
    static void requireNamespaces() {
        final Optional<String> obstacle = NetworkNamespaces.obstacle();
        assumeTrue(obstacle.isEmpty(), obstacle::toString);
    }

    private static ProcessBuilder java(final Namespaces hosts, final int addresses, final String... arguments) {
        hosts.add(HOST);
        hosts.join(HOST, "v0", HOST, "v1");
        hosts.ip(HOST, "link set v0 up");
        hosts.ip(HOST, "link set v1 up");
        for (int i = 0; i < addresses; i++) {
            hosts.ip(HOST, "addr add 10.77." + i + ".5/24 dev v" + i);
        }
        final List<String> command = new ArrayList<>(hosts.commandPrefix(HOST));
        command.add(JavaInstallation.current().launcher());
        command.addAll(JavaInstallation.SHORT_LIVED);
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void shouldStartAloneUnlessASettingShowsAMistake(final int addresses) {
        try (Namespaces hosts = new Namespaces()) {
            final FinishedProcess finished = FinishedProcess.run(java(
                    hosts,
                    addresses,
                    "-cp",
                    UserClassPath.udp(),
                    NoSettingsProcess.class.getName(),
                    "bind=0.0.0.0:7946",
                    "seeds=",
                    "seeds=,",
                    "members=a,b",
                    "expected-members=3",
                    "voters=a"));
            final String address = addresses == 1 ? "10.77.0.5:7946" : "127.0.0.1:7946";
            final String withPeers = addresses == 1 ? address : ERROR;
            assertEquals(
                    List.of(address + " up=true", "joined=true", ERROR, ERROR, ERROR, withPeers, withPeers, withPeers),
                    finished.output().lines().toList(),
                    finished::errors);
            assertEquals(addresses != 1, finished.errors().contains("set advertise"), finished::errors);
        }
    }

    @ParameterizedTest
    @CsvSource({"agent, 127.0.0.1:", "agent --configured, 10.77.0.5:7946"})
    void shouldStartAnAgent(final String arguments, final String address, @TempDir final Path folder)
            throws IOException {
        try (Namespaces hosts = new Namespaces()) {
            final ProcessBuilder builder = java(
                    hosts,
                    1,
                    "-Djava.io.tmpdir=" + folder,
                    "-cp",
                    System.getProperty("java.class.path"),
                    "io.gossip.cli.GossipCommand");
            builder.command().addAll(List.of(arguments.split(" ", -1)));
            builder.environment().put("XDG_RUNTIME_DIR", folder.toString());
            final PrintingProcess agent = new PrintingProcess(
                    "agent", builder.redirectErrorStream(true).start(), line -> {}, () -> {});
            agent.begin();
            try {
                agent.await(address);
                assertTrue(agent.isRunning(), agent::toString);
            } finally {
                agent.terminate();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldMeetDeclaredPeersWhenEachHostHasADockerBridge(final boolean declaresFirst) throws IOException {
        final List<String> ids = List.of("a", "b");
        final List<PrintingProcess> nodes = new ArrayList<>();
        try (Namespaces hosts = new Namespaces()) {
            ids.forEach(hosts::add);
            hosts.join("a", "eth0", "b", "eth0");
            for (int i = 0; i < ids.size(); i++) {
                final String host = ids.get(i);
                hosts.join(host, "docker0", host, "container0");
                hosts.ip(host, "addr add 10.77.0." + (i + 1) + "/24 dev eth0");
                hosts.ip(host, "addr add 172.17.0.1/16 dev docker0");
                List.of("eth0", "docker0", "container0").forEach(link -> hosts.ip(host, "link set " + link + " up"));
            }
            for (final String id : ids) {
                nodes.add(launchDeclared(hosts, id, declaresFirst, List.of("a=10.77.0.1", "b=10.77.0.2")));
            }
            for (int i = 0; i < nodes.size(); i++) {
                final PrintingProcess node = nodes.get(i);
                node.await("result:");
                assertEquals(
                        List.of("result: up=true 10.77.0." + (i + 1) + ":7946"),
                        node.printed("result:"),
                        node::toString);
                if (declaresFirst) {
                    assertEquals(List.of(), node.printed("127.0.0.1"));
                }
            }
        } finally {
            nodes.forEach(PrintingProcess::kill);
        }
    }

    /** The member a never starts, and only b has a route to its network. */
    @Test
    void shouldPreferTheRouteToAMemberOverThatToADeclaredPeerThatIsDown() throws IOException {
        final List<String> members = List.of("a=10.76.0.1", "b=10.77.0.2", "c=10.77.0.3");
        final List<PrintingProcess> nodes = new ArrayList<>();
        try (Namespaces hosts = new Namespaces()) {
            List.of("b", "c").forEach(hosts::add);
            hosts.join("b", "eth0", "c", "eth0");
            hosts.join("b", "eth1", "b", "switch");
            hosts.ip("b", "addr add 10.76.0.2/24 dev eth1");
            hosts.ip("b", "addr add 10.77.0.2/24 dev eth0");
            hosts.ip("c", "addr add 10.77.0.3/24 dev eth0");
            List.of("eth0", "eth1", "switch").forEach(link -> hosts.ip("b", "link set " + link + " up"));
            hosts.ip("c", "link set eth0 up");

            final PrintingProcess b = launchDeclared(hosts, "b", true, members);
            nodes.add(b);
            // This outlasts the first check of its routes.
            b.awaitNone("result:", b.await("started"), Duration.ofSeconds(4));
            nodes.add(launchDeclared(hosts, "c", true, members));
            for (final PrintingProcess node : nodes) {
                node.await("result:");
                assertEquals(List.of(), node.printed("up=false"), node::toString);
            }
        } finally {
            nodes.forEach(PrintingProcess::kill);
        }
    }

    @Test
    void shouldKeepItsAddressWhenOnlyADeclaredPeerIsOnAnotherNetwork() throws IOException {
        try (Namespaces hosts = new Namespaces()) {
            hosts.add("b");
            hosts.join("b", "eth0", "b", "eth1");
            hosts.ip("b", "addr add 10.77.0.2/24 dev eth0");
            List.of("eth0", "eth1").forEach(link -> hosts.ip("b", "link set " + link + " up"));
            final PrintingProcess node = launchDeclared(hosts, "b", true, List.of("a=10.76.0.1", "b=10.77.0.2"));
            try {
                final long loggedNs = node.await("address=10.77.0.2");
                hosts.ip("b", "addr add 10.76.0.2/24 dev eth1");
                node.awaitNone("address=10.76.0.2", loggedNs, Duration.ofSeconds(5));
            } finally {
                node.kill();
            }
        }
    }

    private static PrintingProcess launchDeclared(
            final Namespaces hosts, final String id, final boolean declaresFirst, final List<String> members)
            throws IOException {
        final List<String> command = new ArrayList<>(hosts.commandPrefix(id));
        command.add(JavaInstallation.current().launcher());
        command.addAll(JavaInstallation.SHORT_LIVED);
        command.addAll(List.of(
                "-cp", UserClassPath.udp(), DeclaredPeersProcess.class.getName(), id, Boolean.toString(declaresFirst)));
        command.addAll(members);
        final PrintingProcess node = new PrintingProcess(
                id, new ProcessBuilder(command).redirectErrorStream(true).start(), line -> {}, () -> {});
        node.begin();
        return node;
    }
}

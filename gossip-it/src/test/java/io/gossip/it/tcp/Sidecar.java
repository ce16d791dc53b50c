package io.gossip.it.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.it.namespace.FirewalledNetwork;
import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.PrintingProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An HAProxy beside a node, arranged as in a service mesh. The host redirects the node's outgoing connections to it, and it carries
 * them with mutual TLS to the sidecar of their destination. It accepts each connection before it has reached the next hop.
 */
final class Sidecar implements AutoCloseable {
    static final int TLS_PORT = 8443;

    private static final int OUTBOUND_PORT = 15_001;
    private static final String CERTIFICATE = "certificate.pem";
    private static final String LOADED = "Loading success";

    /** The server 0.0.0.0 is the connection's original destination. A replaced worker cuts its connections after a second. */
    @SuppressWarnings("InlineFormatString") // a whole file
    private static final String CONFIGURATION = """
            global
                nbthread 1
                maxconn 500
                hard-stop-after 1s
            defaults
                mode tcp
                retries 0
                timeout connect 2s
                timeout client 1h
                timeout server 1h
            listen outbound
                bind 127.0.0.1:%1$d
                server peer 0.0.0.0:%2$d ssl crt %3$s ca-file %3$s verify required
            listen inbound
                bind %4$s:%2$d ssl crt %3$s ca-file %3$s verify required
                server node %4$s:%5$d source %6$s
            """;

    @SuppressWarnings("InlineFormatString") // a whole file
    private static final String REDIRECT = """
            add table ip mesh
            add chain ip mesh outbound { type nat hook output priority -100; }
            add rule ip mesh outbound ip daddr != %s tcp dport %d redirect to %d
            """;

    private final Process master;
    private final PrintingProcess output;

    /** Starts the proxy of a host. The directory must have {@linkplain #createCertificate a certificate}. */
    Sidecar(final FirewalledNetwork network, final int host, final Path directory) throws IOException {
        this(network, host, directory, FirewalledNetwork.address(host));
    }

    /** Starts a proxy whose connections to its node come from the given address. */
    Sidecar(final FirewalledNetwork network, final int host, final Path directory, final String source)
            throws IOException {
        final String address = FirewalledNetwork.address(host);
        final Path configuration = Files.writeString(
                directory.resolve("haproxy-" + host + ".cfg"),
                CONFIGURATION.formatted(
                        OUTBOUND_PORT, TLS_PORT, directory.resolve(CERTIFICATE), address, SealedHosts.PORT, source));
        network.run(host, "nft", REDIRECT.formatted(address, SealedHosts.PORT, OUTBOUND_PORT));
        final List<String> command = new ArrayList<>(network.commandPrefix(host));
        command.addAll(List.of("haproxy", "-W", "-db", "-f", configuration.toString()));
        master = new ProcessBuilder(command).redirectErrorStream(true).start();
        output = new PrintingProcess("haproxy-" + host, master, line -> {}, () -> {});
        output.begin();
        output.await(LOADED);
    }

    /** Returns the reason why this system cannot run a sidecar, if there is one. */
    static Optional<String> obstacle() {
        try {
            FinishedProcess.run(new ProcessBuilder("haproxy", "-v"));
            FinishedProcess.run(new ProcessBuilder("openssl", "version"));
            return Optional.empty();
        } catch (final UncheckedIOException e) {
            return Optional.of("needs haproxy and openssl: " + e.getMessage());
        }
    }

    /** Creates the self-signed certificate that all sidecars present and trust. HAProxy finds its key by the file's name. */
    static void createCertificate(final Path directory) {
        final String command =
                "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -subj /CN=mesh -out "
                        + CERTIFICATE + " -keyout " + CERTIFICATE + ".key";
        final FinishedProcess created =
                FinishedProcess.run(new ProcessBuilder(command.split(" ", -1)).directory(directory.toFile()));
        assertEquals(0, created.exitCode(), created::toString);
    }

    /** Makes the proxy replace its worker process. */
    void beginReload() {
        final FinishedProcess signal =
                FinishedProcess.run(new ProcessBuilder("sh", "-c", "kill -USR2 " + master.pid()));
        assertEquals(0, signal.exitCode(), signal::toString);
    }

    /** Waits until the former worker has exited, and with it all of its connections. */
    void awaitReload() {
        output.await("Former worker");
    }

    @Override
    public void close() {
        master.descendants().forEach(ProcessHandle::destroyForcibly);
        output.kill();
    }
}

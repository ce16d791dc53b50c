package io.gossip.bench.peers;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The loopback interface that the nodes use. Where the system allows it, this is the interface of a new network namespace, which isolates
 * the nodes and counts only their traffic.
 */
public final class Network implements AutoCloseable {
    /** The reason and the remedy for a measurement that is skipped because the network is not isolated. */
    public static final String NO_NAMESPACE =
            "it needs a network namespace; use Linux with unshare, nsenter and ip, as root or with user namespaces";

    /** Keeps the namespace until its input ends. JGroups needs the multicast route. */
    private static final String SETUP = "PATH=$PATH:/usr/sbin:/sbin; command -v nsenter > /dev/null"
            + " && ip link set lo up multicast on && ip route add 224.0.0.0/4 dev lo && echo ready && exec cat";

    private static final int BYTES_SENT_COLUMN = 8;

    private final Optional<Process> namespace;

    private Network(final Optional<Process> namespace) {
        this.namespace = namespace;
    }

    /** {@return a new namespace if possible, and otherwise the host's loopback interface} */
    public static Network open() {
        try {
            final Process holder = new ProcessBuilder("unshare", "--map-root-user", "--net", "sh", "-c", SETUP)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            final boolean isReady = "ready".equals(holder.inputReader(UTF_8).readLine());
            return new Network(isReady ? Optional.of(holder) : Optional.empty());
        } catch (final IOException e) {
            return new Network(Optional.empty());
        }
    }

    /** {@return whether this is a namespace} */
    public boolean isIsolated() {
        return namespace.isPresent();
    }

    /** Returns a command that runs the given one in this network, as the same process. */
    public List<String> enter(final List<String> command) {
        final List<String> entering = new ArrayList<>();
        namespace.ifPresent(holder -> entering.addAll(
                List.of("nsenter", "--target=" + holder.pid(), "--user", "--net", "--preserve-credentials")));
        entering.addAll(command);
        return entering;
    }

    /** Returns the bytes sent so far, with their headers. The network must be isolated. */
    public long bytesSent() throws IOException {
        final Path devices = Path.of("/proc/" + namespace.orElseThrow().pid() + "/net/dev");
        final String line = Files.readAllLines(devices).stream()
                .filter(device -> device.strip().startsWith("lo:"))
                .findFirst()
                .orElseThrow();
        return Long.parseLong(line.substring(line.indexOf(':') + 1).strip().split("\\s+", -1)[BYTES_SENT_COLUMN]);
    }

    @Override
    public void close() {
        namespace.ifPresent(Process::destroy);
    }
}

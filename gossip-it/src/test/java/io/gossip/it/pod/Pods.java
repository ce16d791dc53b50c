package io.gossip.it.pod;

import static org.junit.jupiter.api.Assumptions.abort;

import io.gossip.GossipKeys;
import io.gossip.it.TransportUnderTest;
import io.gossip.it.namespace.Namespaces;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.UserClassPath;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Pods of one headless service, each with a network namespace, an address and a process of its own; a router between them; and
 * the name server of their cluster. Linux with iproute2 and dnsmasq, and root. All of it goes when this is closed.
 */
public final class Pods implements AutoCloseable {
    /** Where every pod listens. */
    public static final int PORT = 7_946;

    /** The service, as pods of the same Kubernetes namespace call it. */
    public static final String SERVICE = "gossip";

    /** The way in which manifests refer to it. */
    public static final String POD_IP = "$(POD_IP)";

    private static final String IPV4 = "10.42.";
    private static final String IPV6 = "fd42:0:0:";
    private static final String DOMAIN = "shop.svc.cluster.local";
    /** Numbers of networks from there on belong to second network cards. */
    private static final int FIRST_SPARE = 100;

    private static final String ROUTER = "router";
    private static final String NAME_SERVER = "10.96.0.10";

    /** Its own host name, and its own files in place of those of the machine: {@code ip netns exec} has given it mounts of its own. */
    private static final String CONTAINER = "hostname \"$0\" && mount --bind \"$1/resolv.conf\" /etc/resolv.conf"
            + " && mount --bind \"$1/hosts\" /etc/hosts && shift && exec \"$@\"";

    /** Every machine with these tests has bash, and not every one has curl. */
    private static final String ASK = "exec 3<>/dev/tcp/$0/$1 && printf 'GET %s HTTP/1.1\\r"
            + "\\n"
            + "Host: %s\\r"
            + "\\n"
            + "Connection: close\\r"
            + "\\n"
            + "\\r"
            + "\\n"
            + "' \"$2\" \"$0:$1\" >&3 && cat <&3";

    private static final List<String> JVM_FLAGS = List.of(
            "-Xmx64m",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            "-Djava.util.logging.SimpleFormatter.format=log %4$s %5$s%n");

    private final TransportUnderTest transport;
    private final Manifest manifest;
    private final Namespaces hosts;
    private final Path folder;
    private final List<Pod> launched = new ArrayList<>();
    private NameServer names;
    /** Guarded by the list. */
    private boolean areNamesSilent;

    private Pods(final TransportUnderTest transport, final Manifest manifest) {
        this.transport = transport;
        this.manifest = manifest;
        hosts = new Namespaces();
        try {
            folder = Files.createTempDirectory("gossip-it-pods-");
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @return a cluster without pods; where there can be none, the test is skipped and says why */
    public static Pods createOrSkip(final TransportUnderTest transport, final Manifest manifest) {
        try {
            final Pods made = new Pods(transport, manifest);
            try {
                made.build();
                return made;
            } catch (final IllegalStateException e) {
                made.close();
                throw e;
            }
        } catch (final IllegalStateException e) {
            System.out.println("SKIPPED, no pods here: " + e.getMessage());
            return abort(e.getMessage());
        }
    }

    private void build() {
        hosts.add(ROUTER);
        hosts.ip(ROUTER, "addr add " + NAME_SERVER + "/32 dev lo");
        hosts.run(ROUTER, "sh", "-c", "echo 1 > /proc/sys/net/ipv4/ip_forward");
        if (manifest.isDualStack()) {
            hosts.run(ROUTER, "sh", "-c", "echo 1 > /proc/sys/net/ipv6/conf/all/forwarding");
        }
        names = new NameServer(hosts.commandPrefix(ROUTER), NAME_SERVER, folder);
    }

    /**
     * Starts a pod as the manifest says, and does not wait for it.
     *
     * @param name host name; that of a pod that has ended stands for its successor, which has another address
     */
    public Pod launch(final String name) {
        return launch(name, manifest);
    }

    /**
     * The same by another manifest.
     *
     * @param other its variables count; {@value #POD_IP} in them stands for the address of the pod
     */
    public Pod launch(final String name, final Manifest other) {
        final String host = addHost();
        plugIn(host);
        return launch(name, host, other);
    }

    /** The same on a machine that starts its services before its network is there. It has a bridge for containers, as others do. */
    public Pod launchOffline(final String name) {
        final String host = addHost();
        hosts.ip(host, "link add docker0 type bridge");
        hosts.ip(host, "addr add 172.17.0.1/16 dev docker0");
        hosts.ip(host, "link set docker0 up");
        return launch(name, host, manifest);
    }

    /** The network of a pod is there now. */
    public void plugIn(final Pod pod) {
        plugIn(hostOf(pod));
    }

    /**
     * The network card of a pod loses its link, which leaves its address there, and all goes by another one from now on.
     *
     * @return the address of that one
     */
    public String failOver(final Pod pod) {
        final String host = hostOf(pod);
        final String spare = host + "-spare";
        final String network = IPV4 + (FIRST_SPARE + launched.indexOf(pod)) + ".";
        hosts.join(host, "eth1", ROUTER, spare);
        hosts.ip(host, "link set eth1 up");
        hosts.ip(ROUTER, "link set " + spare + " up");
        hosts.ip(ROUTER, "addr add " + network + "1/24 dev " + spare);
        hosts.ip(host, "addr add " + network + "2/24 dev eth1");
        hosts.ip(ROUTER, "link set " + host + " down");
        hosts.ip(host, "link set eth0 down");
        hosts.ip(host, "route add default via " + network + "1");
        return network + "2";
    }

    private String addHost() {
        final String host = "pod" + (launched.size() + 1);
        hosts.add(host);
        return host;
    }

    private String hostOf(final Pod pod) {
        return "pod" + (launched.indexOf(pod) + 1);
    }

    private void plugIn(final String host) {
        final String number = host.substring("pod".length());
        hosts.join(host, "eth0", ROUTER, host);
        hosts.ip(host, "link set eth0 up");
        hosts.ip(ROUTER, "link set " + host + " up");
        connect(host, IPV4 + number + ".", "/24");
        if (manifest.isDualStack()) {
            connect(host, IPV6 + number + "::", "/64 nodad");
        }
    }

    private Pod launch(final String name, final String host, final Manifest other) {
        final int number = launched.size() + 1;
        final String address = IPV4 + number + ".2";
        final Pod pod = new Pod(name, address, process(host, name, address, other.environment()), this::list);
        synchronized (launched) {
            launched.add(pod);
        }
        list();
        pod.begin();
        return pod;
    }

    private void connect(final String host, final String network, final String rest) {
        hosts.ip(ROUTER, "addr add " + network + "1" + rest + " dev " + host);
        hosts.ip(host, "addr add " + network + "2" + rest + " dev eth0");
        hosts.ip(host, "route add default via " + network + "1");
    }

    private Process process(
            final String host, final String name, final String address, final Map<String, String> environment) {
        try {
            final Path files = Files.createDirectory(folder.resolve(host));
            Files.writeString(
                    files.resolve("resolv.conf"),
                    "search " + DOMAIN + " svc.cluster.local cluster.local\nnameserver " + NAME_SERVER
                            + "\noptions ndots:5\n");
            Files.writeString(
                    files.resolve("hosts"),
                    "127.0.0.1 localhost\n::1 localhost\n" + address + " " + fullName(name) + " " + name + "\n");
            final List<String> command = new ArrayList<>(hosts.commandPrefix(host));
            command.addAll(List.of("unshare", "--uts", "sh", "-c", CONTAINER, name, files.toString()));
            command.add(JavaInstallation.current().launcher());
            command.addAll(JVM_FLAGS);
            command.addAll(transport.jvmFlags());
            if (!manifest.modules().isEmpty()) {
                command.addAll(List.of("--limit-modules", manifest.modules()));
            }
            command.addAll(List.of("-Dio.gossip.transport=" + transport.transportName(), "-cp"));
            command.addAll(List.of(UserClassPath.pod(), PodProgram.class.getName()));
            final ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
            builder.environment().clear();
            builder.environment().putAll(PodEnvironment.of(name));
            environment.forEach(
                    (variable, value) -> builder.environment().put(variable, value.replace(POD_IP, address)));
            // Stands in for the secret and the volume that the manifest mounts.
            builder.environment().replace("GOSSIP_KEYS", keyFile().toString());
            builder.environment()
                    .replace(
                            "GOSSIP_DURABLE_DIRECTORY",
                            folder.resolve("volume-" + name).toString());
            return builder.start();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** {@return the key file that all pods share} */
    private Path keyFile() throws IOException {
        final Path file = folder.resolve("keys");
        if (!Files.exists(file)) {
            Files.writeString(file, GossipKeys.newKey() + "\n");
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--r-----"));
        }
        return file;
    }

    /**
     * Asks as the kubelet does.
     *
     * @param kind of the probe, {@code liveness} or {@code readiness}
     * @return the first line of the answer
     */
    public String probe(final Pod pod, final String kind) {
        final Manifest.Probe probe = manifest.probes().get(kind);
        return ask(pod, probe.port(), probe.path()).lines().findFirst().orElse("");
    }

    /** @return what a pod answers over HTTP to somebody outside of it, who knows it by its address */
    public String ask(final Pod pod, final int port, final String path) {
        return hosts.run(ROUTER, "bash", "-c", ASK, pod.address(), Integer.toString(port), path);
    }

    private static String fullName(final String pod) {
        return pod + "." + SERVICE + "." + DOMAIN;
    }

    /** The name server takes questions and does not answer, until {@link #answerNames}. */
    public void silenceNames() {
        synchronized (launched) {
            areNamesSilent = true;
            names.fallSilent();
        }
    }

    /** It answers again. */
    public void answerNames() {
        synchronized (launched) {
            areNamesSilent = false;
            names.goOn();
            list();
        }
    }

    /** Tells the name server who is there now, if it listens. */
    private void list() {
        synchronized (launched) {
            if (areNamesSilent) {
                return;
            }
            final Map<String, Set<String>> addresses = new TreeMap<>();
            for (final Pod pod : launched) {
                if (pod.isRunning() && (manifest.listing() == Manifest.Listing.ALL || pod.isReady())) {
                    final Set<String> own = addressesOf(pod);
                    addresses
                            .computeIfAbsent(SERVICE + "." + DOMAIN, service -> new LinkedHashSet<>())
                            .addAll(own);
                    addresses.put(fullName(pod.name()), own);
                }
            }
            names.serve(addresses);
        }
    }

    private Set<String> addressesOf(final Pod pod) {
        final String second = IPV6 + (launched.indexOf(pod) + 1) + "::2";
        return manifest.isDualStack() ? Set.of(pod.address(), second) : Set.of(pod.address());
    }

    @Override
    public void close() {
        try {
            launched.forEach(Pod::kill);
            if (names != null) {
                names.close();
            }
        } finally {
            hosts.close();
            delete(folder);
        }
    }

    private static void delete(final Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            for (final Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

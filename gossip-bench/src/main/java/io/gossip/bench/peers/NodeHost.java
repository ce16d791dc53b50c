package io.gossip.bench.peers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.bench.report.JitWarmUp;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A child process with nodes of one Java library. It prints {@link Event}s, and executes these commands until its input ends:
 *
 * <pre>
 * start NODE SEED
 * broadcast NODE TEXT
 * request NODE TEXT TARGET
 * </pre>
 */
final class NodeHost {
    /** Events are printed in batches, so that the launcher does not run while a request is under way. */
    private static final long BATCH_MS = 10;

    private record Report(Event event, String node, String subject, long timeNs) {}

    private record Broadcast(String sender, String text, CountDownLatch missing) {}

    private final Queue<Report> reports = new ConcurrentLinkedQueue<>();
    private final Map<String, PeerNode> nodes = new HashMap<>();
    private final Library library;
    private final PrintStream out;
    private volatile Broadcast current = new Broadcast("", "", new CountDownLatch(0));

    private NodeHost(final Library library, final PrintStream out) {
        this.out = out;
        this.library = library;
    }

    /** Takes the name of a {@link Library} constant. */
    public static void main(final String[] arguments) {
        final PrintStream out = System.out;
        // JGroups prints a banner for each node.
        System.setOut(System.err);
        try {
            final NodeHost host = new NodeHost(Library.valueOf(arguments[0]), out);
            new Thread(host::printPeriodically, "reporter").start();
            final BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                host.execute(line.split(" ", -1));
            }
        } catch (final Exception | LinkageError e) {
            System.getLogger(NodeHost.class.getName()).log(System.Logger.Level.ERROR, "a command failed", e);
        } finally {
            // The libraries' threads would keep the process alive, and their shutdown hooks would delay its end.
            Runtime.getRuntime().halt(0);
        }
    }

    private void execute(final String[] words) throws Exception {
        final String name = words[1];
        switch (words[0]) {
            case "start" -> start(name, words[2]);
            case "broadcast" -> broadcast(name, words[2]);
            case "request" -> {
                report(Event.SENT, name, words[2]);
                nodes.get(name).request(words[3], words[2]);
            }
            default -> throw new IllegalArgumentException("unknown command, command=" + words[0]);
        }
    }

    /** Holds back all output until the other nodes of this process have received the broadcast. */
    private synchronized void broadcast(final String name, final String text) throws Exception {
        current = new Broadcast(name, text, new CountDownLatch(nodes.size() - 1));
        report(Event.SENT, name, text);
        nodes.get(name).broadcast(text);
        if (current.missing().await(PeerNode.TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)) {
            reportCompilation(name);
        }
        print();
    }

    private void reportCompilation(final String name) {
        report(Event.COMPILED, name, Long.toString(JitWarmUp.compilationMs()));
    }

    private void start(final String name, final String seed) throws Exception {
        final PeerNode.Listener listener = (event, subject) -> report(event, name, subject);
        final PeerNode node = switch (library) {
            case GOSSIP -> new GossipNode(name, seed, listener);
            case SCALECUBE -> new ScalecubeNode(name, seed, listener);
            case JGROUPS -> new JGroupsNode(name, seed, listener);
            case MEMBERLIST, MEMBERLIST_EQUAL -> throw new IllegalArgumentException("memberlist runs in a Go program");
        };
        nodes.put(name, node);
        report(Event.VERSION, name, version());
        reportCompilation(name);
        report(Event.JOINED, name, name);
        report(Event.STARTED, name, node.seed());
    }

    private String version() throws IOException {
        if (library == Library.GOSSIP) {
            return "this-build";
        }
        final String artifact = library == Library.JGROUPS ? "org.jgroups/jgroups" : "io.scalecube/scalecube-cluster";
        try (InputStream in = NodeHost.class.getResourceAsStream("/META-INF/maven/" + artifact + "/pom.properties")) {
            final Properties properties = new Properties();
            properties.load(in);
            return properties.getProperty("version");
        }
    }

    private void report(final Event event, final String node, final String subject) {
        reports.add(new Report(event, node, subject, Event.nowNs()));
        final Broadcast broadcast = current;
        if (event == Event.RECEIVED && subject.equals(broadcast.text()) && !node.equals(broadcast.sender())) {
            broadcast.missing().countDown();
        }
    }

    private void printPeriodically() {
        try {
            while (true) {
                Thread.sleep(BATCH_MS);
                print();
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void print() {
        final StringBuilder lines = new StringBuilder();
        for (Report report = reports.poll(); report != null; report = reports.poll()) {
            lines.append(report.event + " " + report.node + " " + report.subject + " " + report.timeNs + "\n");
        }
        out.print(lines);
        out.flush();
    }
}

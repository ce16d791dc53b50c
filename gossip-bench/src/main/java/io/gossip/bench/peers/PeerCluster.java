package io.gossip.bench.peers;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/** The nodes of one library. The last few may have a process each, so that they can fail, and the others share one. */
final class PeerCluster implements AutoCloseable {
    static final int SEPARATE_NODES = 6;

    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(90);

    private final EventLog events = new EventLog();
    private final List<HostProcess> hosts = new ArrayList<>();
    private final List<String> names;
    private final int separateNodes;
    private long messageCount;

    PeerCluster(final int size, final int separateNodes) {
        this.separateNodes = separateNodes;
        names = IntStream.range(0, size).mapToObj(number -> "n" + number).toList();
    }

    /** Starts the nodes one at a time, because some libraries suspect members that join at once, and waits until all know each other. */
    void start(final List<String> command, final Path logFile) throws IOException {
        for (int i = 0; i <= separateNodes; i++) {
            hosts.add(new HostProcess(command, logFile, events));
        }
        hostOf(0).send("start", names.get(0), PeerNode.NO_SEED);
        final String seed = events.awaitSubject(Event.STARTED, names.get(0), JOIN_TIMEOUT);
        for (int node = 1; node < names.size(); node++) {
            hostOf(node).send("start", names.get(node), seed);
            awaitJoin(names.get(node), List.of(names.get(0), names.get(node)));
        }
        names.forEach(name -> awaitJoin(name, names));
    }

    private void awaitJoin(final String name, final List<String> observers) {
        if (events.await(Event.JOINED, name, observers, JOIN_TIMEOUT).isEmpty()) {
            throw new IllegalStateException("a node did not join, node=" + name + " timeout=" + JOIN_TIMEOUT);
        }
    }

    int size() {
        return names.size();
    }

    String version() {
        return events.awaitSubject(Event.VERSION, names.get(0), JOIN_TIMEOUT);
    }

    /** Returns the JIT compiler's total time in the shared process, as of the last broadcast. */
    long compilationMs() {
        return Long.parseLong(events.awaitSubject(Event.COMPILED, names.get(0), JOIN_TIMEOUT));
    }

    HostProcess hostOf(final int node) {
        return hosts.get(Math.max(0, node - (size() - hosts.size())));
    }

    /** A message under way, which has arrived when all receivers have reported its text. */
    record Message(String text, List<String> receivers) {}

    /** Broadcasts from the first node. */
    Message broadcast() {
        final String text = nextText();
        hostOf(0).send("broadcast", names.get(0), text);
        return new Message(text, names.subList(1, size()));
    }

    /** Sends a request from the first node to the last, which is in another process. */
    Message request() {
        final String text = nextText();
        hostOf(0).send("request", names.get(0), text, names.get(size() - 1));
        return new Message(text, names.subList(0, 1));
    }

    private String nextText() {
        return String.format(Locale.ROOT, "%064d", messageCount++);
    }

    /** Returns the time from sending to the last reception, or infinity if the message has not arrived within the timeout. */
    double awaitLatencyNs(final Message message, final Duration timeout) {
        final OptionalLong receivedNs = events.await(Event.RECEIVED, message.text(), message.receivers(), timeout);
        final OptionalLong sentNs = events.await(Event.SENT, message.text(), names.subList(0, 1), timeout);
        return sentNs.isPresent() ? elapsedNs(sentNs.getAsLong(), receivedNs) : Double.POSITIVE_INFINITY;
    }

    /** Returns the time from a node's failure until all nodes of the shared process had detected it, or infinity after the timeout. */
    double awaitDetectionNs(final int node, final long failureNs, final Duration timeout) {
        final List<String> observers = names.subList(0, size() - separateNodes);
        return elapsedNs(failureNs, events.await(Event.FAILED, names.get(node), observers, timeout));
    }

    /** Returns every node's reports of failures from the given time on. */
    List<EventLog.Verdict> verdictsSince(final long beginNs) {
        return events.verdictsSince(beginNs);
    }

    /** Returns the reports from the given time on whose subject is one of the nodes. */
    List<EventLog.Verdict> verdictsOn(final List<Integer> nodes, final long beginNs) {
        final List<String> subjects = nodes.stream().map(names::get).toList();
        return verdictsSince(beginNs).stream()
                .filter(verdict -> subjects.contains(verdict.subject()))
                .toList();
    }

    /** Waits until one of the nodes has been reported as failed since the given time, or until the timeout. */
    void awaitVerdictOn(final List<Integer> nodes, final long beginNs, final Duration timeout) {
        events.tryAwait(() -> !verdictsOn(nodes, beginNs).isEmpty(), timeout);
    }

    /** Waits until every node that reported a member as failed has added it again. */
    void awaitRecovery() {
        if (!events.tryAwait(() -> names.stream().noneMatch(events::isFailed), JOIN_TIMEOUT)) {
            throw new IllegalStateException("nodes did not rejoin after a pause, nodes="
                    + names.stream().filter(events::isFailed).toList() + " timeout=" + JOIN_TIMEOUT);
        }
    }

    private static double elapsedNs(final long beginNs, final OptionalLong endNs) {
        return endNs.isPresent() ? (double) (endNs.getAsLong() - beginNs) : Double.POSITIVE_INFINITY;
    }

    @Override
    public void close() {
        hosts.forEach(HostProcess::close);
    }
}

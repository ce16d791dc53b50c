package io.gossip.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;

import io.gossip.Answers;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.ValueCodec;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualClusterBuilder;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Sends updates from one caller to three replicas, waits for two answers to each, and counts the failures. */
final class QuorumLoad {
    static final Question<String, byte[]> UPDATE = Question.of("update", ValueCodec.utf8(), ValueCodec.bytes());
    static final Question<String, byte[]> READ = Question.of("read", ValueCodec.utf8(), ValueCodec.bytes());
    static final List<NodeId> REPLICAS = List.of(NodeId.of("n1"), NodeId.of("n2"), NodeId.of("n3"));

    final VirtualCluster cluster;
    final VirtualNode caller;
    private final String request;
    private final Duration timeout;
    final Set<String> failures = new TreeSet<>();
    final int[] applied = new int[REPLICAS.size()];
    int calls;
    int failedQuorums;
    int downloads;
    int failedDownloads;
    private boolean isEnding;

    QuorumLoad(final int answerLength, final Duration timeout) {
        this(VirtualCluster.builder().seed(1), timeout, "likes += 1");
        serve(answerLength, 300_000, Math.max(5_000_000, 400L * answerLength));
    }

    QuorumLoad(final VirtualClusterBuilder builder, final Duration timeout, final String request) {
        this.cluster = RequestLoad.start(builder.nodes(4));
        this.caller = cluster.node("n0");
        this.timeout = timeout;
        this.request = request;
    }

    static VirtualClusterBuilder nearby(final long seed) {
        return VirtualCluster.builder().seed(seed).link(LinkModel.lan().withLatency(ofMillis(4), ofNanos(4_400_000)));
    }

    void addLatency(final int millis) {
        if (millis > 0) {
            cluster.link(LinkModel.fixed(ofMillis(millis)));
            cluster.network().modelTcp();
            cluster.run(Duration.ofSeconds(30));
        }
    }

    void serveReads(final int answerLength) {
        for (final NodeId replica : REPLICAS) {
            cluster.node(replica.value()).messenger().answer(READ, asked -> asked.answer(new byte[answerLength]));
        }
    }

    void download(final NodeId replica) {
        download(caller, replica);
    }

    void download(final VirtualNode reader, final NodeId replica) {
        if (!isEnding) {
            final var _ = reader.messenger()
                    .ask(replica, READ, "", Duration.ofSeconds(20))
                    .whenComplete((answer, failure) -> {
                        downloads++;
                        failedDownloads += failure == null ? 0 : 1;
                        reader.runAfter(Duration.ZERO, () -> download(reader, replica));
                    });
        }
    }

    void serve(final int answerLength, final long fastWorkNs, final long slowWorkNs) {
        serveSerially(0, fastWorkNs, answerLength);
        serveSerially(1, fastWorkNs, answerLength);
        serveSerially(2, slowWorkNs, answerLength);
    }

    private void serveSerially(final int index, final long workNs, final int answerLength) {
        final VirtualNode replica = cluster.node(REPLICAS.get(index).value());
        final byte[] document = new byte[answerLength];
        final long[] idleAtNs = {replica.nanoTime()};
        replica.messenger().answer(UPDATE, asked -> {
            applied[index]++;
            idleAtNs[0] = Math.max(idleAtNs[0], replica.nanoTime()) + workNs;
            replica.runAfter(ofNanos(idleAtNs[0] - replica.nanoTime()), () -> asked.answer(document));
        });
    }

    void run(final int workers) {
        for (int i = 0; i < workers; i++) {
            update();
        }
        cluster.run(timeout.multipliedBy(2).plusSeconds(4));
        isEnding = true;
        cluster.run(timeout.plusSeconds(1));
    }

    void runSteadily(final int callsPerSecond) {
        for (int i = 0; i < 6 * callsPerSecond; i++) {
            call(() -> {});
            cluster.run(Duration.ofSeconds(1).dividedBy(callsPerSecond));
        }
        isEnding = true;
        cluster.run(timeout.plusSeconds(1));
    }

    void update() {
        if (!isEnding) {
            call(this::update);
        }
    }

    private void call(final Runnable next) {
        calls++;
        final Answers<byte[]> answers = caller.messenger().askEach(REPLICAS, UPDATE, request, timeout);
        final var _ = answers.first(2).whenComplete((quorum, failure) -> {
            failedQuorums += failure != null || quorum.size() < 2 ? 1 : 0;
            caller.runAfter(Duration.ZERO, next);
        });
        // A call of all() would tell the node that the caller waits for every answer.
        caller.runAfter(
                timeout.plusMillis(20),
                () -> answers.missing().forEach((replica, reason) -> failures.add(replica + " " + reason)));
    }
}

package io.gossip.sim.swarm;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Answers;
import io.gossip.NoAnswer;
import io.gossip.NodeId;
import io.gossip.Question;
import io.gossip.ValueCodec;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.time.SeededRandom;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/** Makes requests at a fixed rate, regardless of their answers, and advances the time of a cluster meanwhile. */
public final class SteadyLoad {
    /** How a caller addresses the servers, and which answers it waits for. */
    public enum Call {
        /** Each request goes to one server, in turn. */
        ONE,
        ALL,
        FIRST,
        FOR_EACH,
        /** The caller takes the first answer, and cancels the other requests. */
        HEDGED
    }

    /** The requests of a load, and the mean time of their handlers. */
    public record Shape(Call call, int requestLength, int answerLength, int handlerMillis) {}

    /** The outcome of the calls of one period. It is complete once they have all ended. */
    public static final class Outcome {
        public final Map<NoAnswer, Integer> failures = new EnumMap<>(NoAnswer.class);
        public long longestMillis;
        public int answers;
        private int open;
    }

    private static final Question<byte[], byte[]> WORK = Question.of("steady", ValueCodec.bytes(), ValueCodec.bytes());

    private final VirtualCluster cluster;
    private final List<VirtualNode> callers;
    private final List<NodeId> servers;
    private final Shape shape;
    private Duration timeout = ofSeconds(5);
    private final byte[] request;
    private long stalledUntilNs;
    private int calls;

    /** Registers the handlers. */
    public SteadyLoad(
            final VirtualCluster cluster,
            final List<VirtualNode> callers,
            final List<VirtualNode> servers,
            final Shape shape) {
        this.cluster = cluster;
        this.callers = callers;
        this.servers = servers.stream().map(VirtualNode::id).toList();
        this.shape = shape;
        this.request = new byte[shape.requestLength];
        final byte[] answer = new byte[shape.answerLength];
        final RandomGenerator random = new SeededRandom(1);
        for (final VirtualNode server : servers) {
            server.messenger().answer(WORK, asked -> {
                final long stallNs = server.equals(servers.get(0))
                        ? Math.max(0, stalledUntilNs - cluster.elapsed().toNanos())
                        : 0;
                final long workNs = shape.handlerMillis * random.nextLong(500_000, 1_500_000);
                server.runAfter(Duration.ofNanos(stallNs + workNs), () -> asked.answer(answer));
            });
        }
    }

    /** Sets the timeout of further calls, which is five seconds at first. */
    public void timeout(final Duration value) {
        timeout = value;
    }

    /** Makes the handlers of the first server wait until this much time has passed. */
    public void stall(final Duration time) {
        stalledUntilNs = cluster.elapsed().plus(time).toNanos();
    }

    /** Runs the load for a period, at a total rate of all callers. */
    public Outcome run(final int perSecond, final Duration period) {
        final Outcome outcome = new Outcome();
        for (long left = Math.max(1, period.toMillis() * perSecond / 1_000); left > 0; left--) {
            call(outcome);
            cluster.run(ofSeconds(1).dividedBy(perSecond));
        }
        return outcome;
    }

    /** Runs the load for a second, and continues it until the calls of that second have ended. */
    public Outcome sample(final int perSecond) {
        return sample(perSecond, ofSeconds(1));
    }

    /** Runs the load for a period, and continues it until the calls of that period have ended. */
    public Outcome sample(final int perSecond, final Duration period) {
        final Outcome outcome = run(perSecond, period);
        final Duration deadline = cluster.elapsed().plus(timeout.multipliedBy(2));
        while (outcome.open > 0) {
            assertTrue(cluster.elapsed().compareTo(deadline) < 0, "a call has outlasted its timeout");
            run(perSecond, ofMillis(100));
        }
        return outcome;
    }

    /** Sends one further request from the first caller to the first server. */
    public CompletableFuture<byte[]> askFirstServer() {
        return callers.get(0).messenger().ask(servers.get(0), WORK, request, timeout);
    }

    private void call(final Outcome outcome) {
        final VirtualNode caller = callers.get(calls++ % callers.size());
        final List<NodeId> asked =
                shape.call == Call.ONE ? List.of(servers.get(calls / callers.size() % servers.size())) : servers;
        final Duration start = cluster.elapsed();
        final Answers<byte[]> answers = caller.messenger().askEach(asked, WORK, request, timeout);
        if (shape.call == Call.FOR_EACH) {
            answers.forEach((server, answer) -> {});
        }
        outcome.open++;
        final CompletableFuture<?> _ = endOf(answers, asked.size()).thenAccept(received -> {
            outcome.open--;
            outcome.answers += received.size();
            outcome.longestMillis = Math.max(
                    outcome.longestMillis, cluster.elapsed().minus(start).toMillis());
            if (shape.call != Call.HEDGED || received.isEmpty()) {
                answers.missing().values().forEach(reason -> outcome.failures.merge(reason, 1, Integer::sum));
            }
        });
    }

    private CompletableFuture<Map<NodeId, byte[]>> endOf(final Answers<byte[]> answers, final int asked) {
        return switch (shape.call) {
            case FIRST -> answers.first(asked / 2 + 1).thenCompose(quorum -> answers.all());
            case HEDGED -> answers.first(1).whenComplete((first, failure) -> answers.close());
            default -> answers.all();
        };
    }
}

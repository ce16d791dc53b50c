package io.gossip.sim.swarm;

import static java.time.Duration.ofSeconds;

import io.gossip.MessageLimits;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Once all members are healthy, finds a steady load of requests that they sustain, and disturbs it by one pause, stall or burst. Ten seconds
 * later, the load must run without failures again.
 */
final class LoadRecoveryWorkload implements Workload {
    private enum Disturbance {
        SERVER_PAUSE,
        CALLER_PAUSE,
        STALL,
        BURST
    }

    private static final Duration RECOVERY_TIME = ofSeconds(10);
    private static final Duration WARM_UP = ofSeconds(4);
    private static final int MAX_REQUESTS_PER_SECOND = 2_000;
    private static final int BURST_FACTOR = 5;
    private static final int HEADER_LENGTH = 100;
    private static final int SEGMENT_LENGTH = 1_400;

    /** A load whose calls wait longer than this has a backlog, which may still be growing. */
    private static final int MAX_WAIT_MILLIS = 100;

    private final SwarmRun run;
    private final VirtualCluster cluster;
    private final RandomGenerator random;

    LoadRecoveryWorkload(final SwarmRun run) {
        this.run = run;
        this.cluster = run.cluster();
        this.random = run.random("load recovery");
        if (random.nextBoolean()) {
            run.note("streams behave like TCP");
            cluster.network().modelTcp();
        }
    }

    @Override
    public void onEnd() {
        final List<VirtualNode> nodes = run.repaired();
        final int callerCount = Math.min(nodes.size() - 1, Draw.oneOf(random, 1, 1, 3));
        final List<VirtualNode> callers = nodes.subList(0, callerCount);
        final List<VirtualNode> servers = nodes.stream()
                .skip(callerCount)
                .limit(Draw.oneOf(random, 1, 3, 5))
                .toList();
        final SteadyLoad.Shape shape = new SteadyLoad.Shape(
                Draw.oneOf(random, List.of(SteadyLoad.Call.values())),
                drawLength(),
                drawLength(),
                Draw.oneOf(random, 0, 2, 5, 20));
        final SteadyLoad load = new SteadyLoad(cluster, callers, servers, shape);
        final int latencyMillis = callers.stream()
                .flatMapToInt(caller -> servers.stream().mapToInt(server -> run.links.latencyMillis(caller, server)))
                .max()
                .orElseThrow();
        final long requests = Math.min(
                MAX_REQUESTS_PER_SECOND,
                Draw.between(random, 300_000, 12_000_000) / Math.max(shape.requestLength(), shape.answerLength()));
        final int wanted = (int) requests / (shape.call() == SteadyLoad.Call.ONE ? 1 : servers.size());
        final int limit = Math.min(rateLimit(shape, callers, servers), linkLimit(shape, callers, servers));
        final int rate = findSustainedRate(load, Math.min(wanted, limit), 3 * latencyMillis + MAX_WAIT_MILLIS);
        final Disturbance disturbance = Draw.oneOf(random, List.of(Disturbance.values()));
        final Duration time = Draw.millis(random, 50, 1_500);
        final String text = rate + " calls a second of " + shape + " from " + callerCount + " to " + servers.size()
                + " members up to " + latencyMillis + " ms away, " + disturbance + " of " + time.toMillis() + " ms";
        run.note(text);
        switch (disturbance) {
            case SERVER_PAUSE -> pause(servers.get(0), () -> load.run(rate, time));
            case CALLER_PAUSE -> pause(callers.get(0), () -> load.run(rate, time));
            case STALL -> {
                load.stall(time);
                load.run(rate, time);
            }
            case BURST -> load.run(BURST_FACTOR * rate, time.dividedBy(BURST_FACTOR));
        }
        load.run(rate, RECOVERY_TIME);
        final SteadyLoad.Outcome after = load.sample(rate);
        if (!after.failures.isEmpty()) {
            run.fail("requests still fail with " + after.failures + " after " + text);
        }
    }

    /** Returns the most calls a second from which the manual promises a recovery to a caller that does not wait for all answers. */
    private int rateLimit(
            final SteadyLoad.Shape shape, final List<VirtualNode> callers, final List<VirtualNode> servers) {
        if (servers.size() == 1 || shape.call() == SteadyLoad.Call.ONE || shape.call() == SteadyLoad.Call.ALL) {
            return Integer.MAX_VALUE;
        }
        final boolean isFastAndLocal = Stream.concat(callers.stream(), servers.stream())
                .map(run.links::healthy)
                .allMatch(link -> link.latencyMillis() == 0 && link.kilobits() >= 1_000_000);
        final int requestBytes =
                isFastAndLocal ? 0 : (shape.requestLength() + HEADER_LENGTH) * servers.size() / callers.size();
        return (int) MessageLimits.defaults().bytesPerSecond()
                / Math.max(requestBytes, shape.answerLength() + HEADER_LENGTH);
    }

    /** Returns the calls a second that fill three quarters of a link, above which the manual promises no recovery. */
    private int linkLimit(
            final SteadyLoad.Shape shape, final List<VirtualNode> callers, final List<VirtualNode> servers) {
        final int length = Math.max(shape.requestLength(), shape.answerLength());
        final int wireLength = length + HEADER_LENGTH * (1 + length / SEGMENT_LENGTH);
        final int requestsPerCall = shape.call() == SteadyLoad.Call.ONE ? 1 : servers.size();
        return (int) (Math.min(capacity(callers), capacity(servers)) * 3 / 4 / wireLength / requestsPerCall);
    }

    /** Returns the bytes a second that the links of these nodes carry if each takes an equal part. */
    private long capacity(final List<VirtualNode> nodes) {
        final long kilobits = nodes.stream()
                .mapToLong(node -> run.links.healthy(node).kilobits())
                .min()
                .orElseThrow();
        return nodes.size() * kilobits * 1_000 / Byte.SIZE;
    }

    private int drawLength() {
        return Draw.oneOf(random, 100, 100, 1_000, 5_000, 20_000, 60_000);
    }

    private int findSustainedRate(final SteadyLoad load, final int wanted, final int maxMillis) {
        for (int rate = wanted; rate > 1; rate /= 2) {
            final SteadyLoad.Outcome warmUp = load.run(rate, WARM_UP);
            final SteadyLoad.Outcome outcome = load.sample(rate);
            if (warmUp.failures.isEmpty() && outcome.failures.isEmpty() && outcome.longestMillis <= maxMillis) {
                return rate;
            }
            cluster.run(RECOVERY_TIME);
        }
        return 1;
    }

    private void pause(final VirtualNode node, final Runnable meanwhile) {
        cluster.pause(node.id().value());
        meanwhile.run();
        cluster.resume(node.id().value());
    }
}

package io.gossip.transport.tcp;

import io.gossip.NodeHealth.Problem;
import io.gossip.core.net.stream.SocketCounter;
import io.gossip.spi.LabelledCounters;
import java.util.ArrayList;
import java.util.List;

/** Reports each limit that has been reached in the last minute, with its remedy. */
final class LimitProblems {
    private static final String CODE = "transport-limit";
    private static final long RETENTION_NS = 60_000_000_000L;

    private final LabelledCounters<SocketCounter> counters;
    private final Limit[] limits;

    /** A limit that has been reached whenever its counter rises. */
    private static final class Limit {
        final SocketCounter counter;
        final Problem problem;
        long count;
        long shownUntilNs;

        Limit(final SocketCounter counter, final String fact, final String remedy) {
            this.counter = counter;
            this.problem = new Problem(CODE, fact, remedy);
        }
    }

    LimitProblems(final LabelledCounters<SocketCounter> counters, final TcpOptions options) {
        this.counters = counters;
        this.limits = new Limit[] {
            new Limit(
                    SocketCounter.CONNECTIONS_REFUSED,
                    "this node has refused or closed connections because there were too many, maxConnections="
                            + options.maxConnections(),
                    "raise the transport option maxConnections to twice the number of members, or keep other hosts off the port"),
            new Limit(
                    SocketCounter.FRAMES_OUT_OF_MEMORY,
                    "this node has delayed or dropped incoming messages for lack of memory, memoryLength="
                            + options.memoryLength(),
                    "raise the transport option memoryLength, or keep other hosts off the port"),
            new Limit(
                    SocketCounter.ACCEPT_ERRORS,
                    "this node has failed to accept connections, probably because too many files are open",
                    "raise the limit on open files (ulimit -n) by five for each member")
        };
    }

    /** Does not allocate while there is no problem. */
    List<Problem> current(final long nowNs) {
        List<Problem> problems = List.of();
        for (final Limit limit : limits) {
            if (counters.value(limit.counter) > limit.count) {
                limit.count = counters.value(limit.counter);
                limit.shownUntilNs = nowNs + RETENTION_NS;
            }
            if (nowNs < limit.shownUntilNs) {
                problems = new ArrayList<>(problems);
                problems.add(limit.problem);
            }
        }
        return problems;
    }
}

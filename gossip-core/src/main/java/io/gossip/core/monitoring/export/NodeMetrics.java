package io.gossip.core.monitoring.export;

import io.gossip.NodeCounter;
import io.gossip.core.finding.FindingCode;
import io.gossip.core.monitoring.export.Metric.Kind;
import io.gossip.core.monitoring.export.Metric.Series;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Defines the metrics of a node. There are no per-peer series, so the cardinality does not grow with the cluster. */
public final class NodeMetrics {
    /** The tag for the cluster id, present on every series. */
    public static final String CLUSTER = "cluster";

    /** The tag for the node id, present on every series. */
    public static final String NODE = "node";

    private static final String NO_UNIT = "";
    private static final String SECONDS = "seconds";
    private static final String LANE = "lane";
    private static final double NS_IN_A_SECOND = TimeUnit.SECONDS.toNanos(1);

    /** All metrics, in display order. */
    public static final List<Metric> ALL = List.of(
            new Metric(
                    "gossip.members",
                    Kind.GAUGE,
                    NO_UNIT,
                    "Number of members in each state, as this node sees them",
                    "state",
                    List.of(
                            new Series("up", Sample::up),
                            new Series("suspected", Sample::suspected),
                            new Series("down", Sample::down))),
            gauge("gossip.quorum.held", "1 while the quorum holds", count(NodeCounter.QUORUM_HELD)),
            gauge("gossip.quorum.needed", "Members that must be up for the quorum", count(NodeCounter.QUORUM_NEEDED)),
            gauge("gossip.quorum.members", "Members that count for the quorum", count(NodeCounter.QUORUM_MEMBERS)),
            gauge("gossip.ready", "1 while health().ready() is true", sample -> sample.isReady() ? 1 : 0),
            new Metric(
                    OtherProblems.NAME,
                    Kind.GAUGE,
                    NO_UNIT,
                    OtherProblems.DESCRIPTION,
                    OtherProblems.TAG,
                    Stream.of(FindingCode.values())
                            .map(FindingCode::text)
                            .map(code -> new Series(code, sample -> sample.hasProblem(code) ? 1 : 0))
                            .toList()),
            counter(
                    "gossip.changes",
                    NO_UNIT,
                    "Membership changes of each kind",
                    "kind",
                    new Series("joined", count(NodeCounter.MEMBERS_JOINED)),
                    new Series("left", count(NodeCounter.MEMBERS_LEFT)),
                    new Series("failed", count(NodeCounter.MEMBERS_FAILED)),
                    new Series("refuted", count(NodeCounter.SUSPICIONS_REFUTED))),
            counter(
                    "gossip.sent",
                    "bytes",
                    "Bytes passed to the transport",
                    LANE,
                    new Series("best-effort", count(NodeCounter.PACKET_BYTES_SENT)),
                    new Series("reliable", count(NodeCounter.MESSAGE_BYTES_SENT))),
            counter(
                    "gossip.withheld",
                    NO_UNIT,
                    "Sends that had to wait for the byte budget",
                    LANE,
                    new Series("best-effort", count(NodeCounter.PACKETS_WITHHELD)),
                    new Series("reliable", count(NodeCounter.MESSAGES_WITHHELD))),
            counter(
                    "gossip.probes",
                    NO_UNIT,
                    "Probes by result; helped means that only an indirect probe succeeded",
                    "result",
                    new Series("answered", Sample::probesAnswered),
                    new Series("helped", Sample::probesHelped),
                    new Series("failed", count(NodeCounter.PROBES_FAILED))),
            new Metric(
                    "gossip.stalls",
                    Kind.TIMER,
                    SECONDS,
                    "Number and total duration of stalls of the protocol thread",
                    "",
                    List.of(new Series("", seconds(NodeCounter.STALLED_NS), count(NodeCounter.STALLS)))),
            new Metric(
                    "gossip.lag.max",
                    Kind.GAUGE,
                    SECONDS,
                    "Longest time between learning of a write and receiving it",
                    "",
                    List.of(new Series("", seconds(NodeCounter.LAG_LONGEST)))),
            new Metric(
                    "gossip.lag.current",
                    Kind.GAUGE,
                    SECONDS,
                    "Time since this node learned of the oldest write that it still lacks",
                    "",
                    List.of(new Series("", seconds(NodeCounter.LAG_CURRENT)))));

    private NodeMetrics() {}

    private static Metric gauge(final String name, final String description, final ToDoubleFunction<Sample> value) {
        return new Metric(name, Kind.GAUGE, NO_UNIT, description, "", List.of(new Series("", value)));
    }

    private static Metric counter(
            final String name, final String unit, final String description, final String tag, final Series... series) {
        return new Metric(name, Kind.COUNTER, unit, description, tag, List.of(series));
    }

    private static ToDoubleFunction<Sample> count(final NodeCounter counter) {
        return sample -> sample.count(counter);
    }

    private static ToDoubleFunction<Sample> seconds(final NodeCounter counter) {
        return sample -> sample.count(counter) / NS_IN_A_SECOND;
    }
}

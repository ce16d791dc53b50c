package io.gossip.cli.command;

import io.gossip.NodeCounter;
import io.gossip.NodeStatus;
import io.gossip.cli.report.DurationText;
import io.gossip.cli.report.Table;
import io.gossip.core.monitoring.export.Json;
import io.gossip.core.shell.counters.CountersFile;
import io.gossip.core.shell.counters.CountersReading;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * What a counters file says of an agent, for people and for programs. Immutable.
 *
 * @param reading what it says
 * @param before what it said before, to tell how fast counters rise
 * @param nowMs when it was read, epoch milliseconds
 */
record StatReport(CountersReading reading, Optional<CountersReading> before, long nowMs) {
    /** The agent copies its counters once a second: after so long without it something is wrong. */
    private static final long SILENCE_MS = 5_000;

    private static final String NANOSECONDS = ", ns";

    /** How the agent is, as far as its file tells. */
    enum State {
        /** Its protocol thread moves. */
        RUNNING,
        /** It is there, and its node has not begun, or has left. */
        NOT_RUNNING,
        /** It is there, and its protocol thread does not move: stuck, or the process is frozen. */
        HANGS,
        /** Its process ended without tidying up. */
        DEAD
    }

    static StatReport of(final CountersReading reading, final long nowMs) {
        return new StatReport(reading, Optional.empty(), nowMs);
    }

    /** @return the same of a later reading, which tells how fast counters rise where it is of the same node */
    StatReport next(final CountersReading later, final long laterMs) {
        final boolean isSame = later.process().equals(reading.process()) && later.startMs() == reading.startMs();
        return new StatReport(later, isSame ? Optional.of(reading) : Optional.empty(), laterMs);
    }

    State state() {
        if (!reading.isAlive(nowMs)) {
            return State.DEAD;
        }
        if (reading.heartbeatMs() == 0) {
            return State.NOT_RUNNING;
        }
        return nowMs - reading.heartbeatMs() > SILENCE_MS ? State.HANGS : State.RUNNING;
    }

    private Map<String, Long> values() {
        final Map<String, Long> values = new TreeMap<>();
        reading.counters().stream()
                .filter(counter -> !isProblem(counter))
                .forEach(counter -> values.put(counter.label(), counter.value()));
        return values;
    }

    private static boolean isProblem(final CountersReading.Counter counter) {
        return counter.typeId() == CountersFile.PROBLEM && counter.label().startsWith(CountersFile.PROBLEM_PREFIX);
    }

    /** @return what is wrong, each as its code, a colon and a sentence; in the order of codes */
    private List<String> problems() {
        return reading.counters().stream()
                .filter(StatReport::isProblem)
                .map(counter -> counter.label().substring(CountersFile.PROBLEM_PREFIX.length()))
                .sorted()
                .toList();
    }

    private static Json json(final String problem) {
        final String[] parts = problem.split(": ", 2);
        return Json.object().put("code", parts[0]).put("text", parts[parts.length - 1]);
    }

    private static long valueOf(final Map<String, Long> values, final NodeCounter counter) {
        return values.getOrDefault(counter.label(), 0L);
    }

    /** A later version may have more of them, and a damaged file has any. */
    private static String status(final Map<String, Long> values) {
        final long code = valueOf(values, NodeCounter.OWN_STATUS);
        for (final NodeStatus known : NodeStatus.values()) {
            if (known.code() == code) {
                return known.name();
            }
        }
        return "unknown, code=" + code;
    }

    private long uptimeMs() {
        return Math.max(0, (state() == State.DEAD ? reading.heartbeatMs() : nowMs) - reading.startMs());
    }

    Json toJson() {
        final Map<String, Long> values = values();
        final Json json = Json.object()
                .put("node", reading.node().value())
                .put("pid", reading.process().pid())
                .put("state", state().name())
                .put("uptimeMs", uptimeMs())
                .put("heartbeatMs", reading.heartbeatMs())
                .put("status", status(values))
                .put(
                        "quorum",
                        Json.object()
                                .put("inQuorum", valueOf(values, NodeCounter.QUORUM_HELD) != 0)
                                .put("members", valueOf(values, NodeCounter.QUORUM_MEMBERS))
                                .put("needed", valueOf(values, NodeCounter.QUORUM_NEEDED))
                                .put("up", valueOf(values, NodeCounter.QUORUM_UP)))
                .put("problems", problems().stream().map(StatReport::json).toList())
                .putNumbers("counters", values);
        return before.isPresent() ? json.putNumbers("perSecond", rates()) : json;
    }

    /** @return by label how much totals rose by per second, between the two copies and not between the two looks at them */
    private Map<String, Long> rates() {
        final Map<String, Long> rates = new TreeMap<>();
        final long elapsedMs = before.map(earlier -> reading.heartbeatMs() - earlier.heartbeatMs())
                .orElse(0L);
        if (elapsedMs > 0) {
            final Map<String, Long> earlier = of(before.get(), nowMs).values();
            for (final CountersReading.Counter counter : reading.counters()) {
                if (!counter.isGauge()) {
                    final long rise = counter.value() - earlier.getOrDefault(counter.label(), 0L);
                    rates.put(counter.label(), rise * TimeUnit.SECONDS.toMillis(1) / elapsedMs);
                }
            }
        }
        return rates;
    }

    /** {@return it for people: those counters that are not 0, or all} */
    Table toTable(final boolean isWhole) {
        final Map<String, Long> values = values();
        final Map<String, Long> rates = rates();
        final Table table = before.isPresent() ? new Table("WHAT", "VALUE", "PER SECOND") : new Table("WHAT", "VALUE");
        row(table, "node", reading.node().value(), "");
        row(table, "pid", String.valueOf(reading.process().pid()), "");
        row(table, "state", stateInWords(), "");
        row(table, "uptime", DurationText.of(TimeUnit.MILLISECONDS.toNanos(uptimeMs())), "");
        row(table, "status", status(values), "");
        row(table, "quorum", quorumInWords(values), "");
        problems().forEach(problem -> row(table, "problem", problem, ""));
        for (final CountersReading.Counter counter : reading.counters()) {
            final boolean isAbove =
                    counter.typeId() >= NodeCounter.OWN_STATUS.id() && counter.typeId() <= NodeCounter.QUORUM_UP.id();
            if (!isAbove && !isProblem(counter) && (isWhole || counter.value() != 0)) {
                row(table, counter.label(), counter.value(), rates.get(counter.label()));
            }
        }
        return table;
    }

    private static void row(final Table table, final String label, final long value, final Long rate) {
        final boolean isTime = label.endsWith(NANOSECONDS);
        row(
                table,
                isTime ? label.substring(0, label.length() - NANOSECONDS.length()) : label,
                isTime ? DurationText.of(value) : String.valueOf(value),
                rate == null ? "" : isTime ? DurationText.of(rate) : String.valueOf(rate));
    }

    private static void row(final Table table, final String what, final String value, final String rate) {
        if (table.columns() == 2) {
            table.row(what, value);
        } else {
            table.row(what, value, rate);
        }
    }

    private String stateInWords() {
        return switch (state()) {
            case RUNNING -> "running";
            case NOT_RUNNING -> "alive, but its node is not running";
            case HANGS ->
                "hangs: no heartbeat for "
                        + DurationText.of(TimeUnit.MILLISECONDS.toNanos(nowMs - reading.heartbeatMs()));
            case DEAD -> "dead: these are its last values, from " + Instant.ofEpochMilli(reading.heartbeatMs());
        };
    }

    private static String quorumInWords(final Map<String, Long> values) {
        return (valueOf(values, NodeCounter.QUORUM_HELD) != 0 ? "held, " : "lost, ")
                + valueOf(values, NodeCounter.QUORUM_UP) + " of " + valueOf(values, NodeCounter.QUORUM_MEMBERS)
                + " up, "
                + valueOf(values, NodeCounter.QUORUM_NEEDED) + " needed";
    }
}

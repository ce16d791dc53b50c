package io.gossip.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.cli.report.DurationText;
import io.gossip.core.shell.counters.CountersFile;
import io.gossip.core.shell.counters.CountersReading;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatReportTest {
    private static final String SENT = NodeCounter.PACKETS_SENT.label();

    @TempDir
    private Path folder;

    private Path path;

    @BeforeEach
    void name() {
        path = folder.resolve("a.counters");
    }

    private CountersReading read(final CountersFile file, final long sent, final long heartbeatMs) {
        file.copy(
                Map.of(SENT, sent, NodeCounter.STALLED_NS.label(), 2_500_000L, NodeCounter.OWN_STATUS.label(), (long)
                        NodeStatus.UP.code()),
                heartbeatMs);
        return CountersReading.read(path);
    }

    @Test
    void shouldTellByTheLastCopyWhetherTheAgentMoves() {
        try (CountersFile file = CountersFile.create(path, NodeId.of("a"), 1_000)) {
            assertEquals(
                    StatReport.State.NOT_RUNNING,
                    StatReport.of(read(file, 1, 0), 2_000).state());
            final CountersReading copied = read(file, 1, 2_000);
            assertEquals(StatReport.State.RUNNING, StatReport.of(copied, 7_000).state());
            final StatReport silent = StatReport.of(copied, 8_000);
            assertEquals(StatReport.State.HANGS, silent.state());
            assertTrue(silent.toTable(true).toString().contains("hangs: no heartbeat for 6 s"));
            assertTrue(Pattern.compile("duty cycle stalls, total +2.5 ms")
                    .matcher(silent.toTable(true).toString())
                    .find());
        }
    }

    @Test
    void shouldShowWhatIsWrongAndNotAmongTheCounters() throws IOException {
        try (CountersFile file = CountersFile.create(path, NodeId.of("a"), 1_000)) {
            final String label = CountersFile.PROBLEM_PREFIX + "hidden: x is hidden: really; declare it";
            file.add(CountersFile.PROBLEM, label, true);
            file.copy(Map.of(label, 1L, SENT, 5L), 2_000);
            final StatReport report = StatReport.of(CountersReading.read(path), 2_000);
            final String table = report.toTable(true).toString();
            assertTrue(table.contains("\nproblem  "), table);
            assertTrue(table.contains("  hidden: x is hidden: really; declare it\n"), table);
            final JsonNode json = new ObjectMapper().readTree(report.toJson().toString());
            assertEquals(
                    "[{\"code\":\"hidden\",\"text\":\"x is hidden: really; declare it\"}]",
                    json.get("problems").toString());
            assertEquals(1, json.get("counters").size());
        }
    }

    @Test
    void shouldShowAStatusOfALaterVersionByItsCode() {
        try (CountersFile file = CountersFile.create(path, NodeId.of("a"), 1_000)) {
            file.copy(Map.of(NodeCounter.OWN_STATUS.label(), 1L << 40), 2_000);
            final StatReport report = StatReport.of(CountersReading.read(path), 2_000);
            assertTrue(report.toTable(true).toString().contains("unknown, code=1099511627776"));
            assertTrue(report.toJson().toString().contains("unknown, code=1099511627776"));
        }
    }

    @Test
    void shouldTellRatesBetweenTwoCopies() throws IOException {
        try (CountersFile file = CountersFile.create(path, NodeId.of("a"), 1_000)) {
            final StatReport first = StatReport.of(read(file, 100, 2_000), 2_100);
            final StatReport second = first.next(read(file, 300, 4_000), 4_050);
            final JsonNode json = new ObjectMapper().readTree(second.toJson().toString());
            assertEquals(100, json.get("perSecond").get(SENT).longValue());
            assertEquals(300, json.get("counters").get(SENT).longValue());
            assertEquals("UP", json.get("status").textValue());
            assertEquals(3_050, json.get("uptimeMs").longValue());
            assertTrue(second.toTable(true).toString().contains("PER SECOND"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "0,0 ns",
        "999,999 ns",
        "1250,1.25 µs",
        "99960,100 µs",
        "1000000,1 ms",
        "999999999,1 s",
        "90000000000,90 s"
    })
    void shouldWriteDurationsForPeople(final long ns, final String text) {
        assertEquals(text, DurationText.of(ns));
    }
}

package io.gossip.bench.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class PeersCommandTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path folder;

    @Test
    void shouldNameTheRemedyWhenGoIsMissing() {
        assertEquals(
                1, execute("--only", "memberlist", "--go", folder.resolve("go").toString()));
        assertTrue(err.toString().matches("(?s).*no Go toolchain found.*install Go.*"), err::toString);
    }

    @Test
    void shouldNameTheRemedyWhenTheJarsAreMissing() {
        final HostPrograms programs = new HostPrograms(folder.resolve("none"), "go", folder);
        final String message = assertThrows(IOException.class, () -> programs.command(Library.JGROUPS))
                .getMessage();
        assertTrue(message.contains("gossip-bench/target/peers"), message);
    }

    @Test
    void shouldCountATimeoutAsSlowerThanEveryValue() {
        final Samples samples = new Samples(List.of(Double.POSITIVE_INFINITY, 1234.5, 0.12345));
        assertEquals("1230", samples.percentile(50));
        assertEquals("timeout", samples.percentile(99));
        assertEquals("3 (1 timed out)", samples.count());
    }

    @Test
    void shouldAcceptMemberlistWithEqualTimers() {
        assertEquals(
                1,
                execute(
                        "--only",
                        "memberlist-equal",
                        "--go",
                        folder.resolve("go").toString()));
        assertTrue(err.toString().contains("memberlist, equal timers is skipped: no Go toolchain"), err::toString);
    }

    @Test
    void shouldKeepTheOtherFiguresAndExactCountsWhenAnExperimentOfOneLibraryFailed() {
        final PeersReport report = new PeersReport();
        report.add(Library.GOSSIP, "1", Map.of(Metric.KILL_DETECTION, Samples.of(0.5)));
        report.add(Library.GOSSIP, "1", Map.of(Metric.VERDICTS_ON_STARVED, Samples.of(1234)));
        report.add(Library.JGROUPS, "2", Map.of(Metric.KILL_DETECTION, Samples.of(2.5)));
        final List<String> lines = report.toMarkdown();
        assertTrue(lines.contains("| Detection of a killed process (s) | 0.5 | 2.5 |"), lines::toString);
        assertTrue(lines.contains("| False verdicts on starved members (reports) | 1234 | failed |"), lines::toString);
    }

    @Test
    void shouldCountEveryVerdictAlthoughTheMemberCameBack() {
        final EventLog events = new EventLog();
        List.of("FAILED n0 n7 10", "JOINED n0 n7 20", "FAILED n0 n7 30", "FAILED n1 n7 40", "JOINED n0 n7 50")
                .forEach(events::add);
        assertEquals(3, events.verdictsSince(10).size());
        assertEquals(List.of(new EventLog.Verdict("n7", 40)), events.verdictsSince(31));
        assertTrue(events.isFailed("n7"));
        events.add("JOINED n1 n7 60");
        assertFalse(events.isFailed("n7"));
    }

    @Test
    @Tag("long")
    @Tag("full")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "has no SIGSTOP")
    void shouldReportEveryTimeOfARealClusterAndLeaveNoProcess() throws IOException {
        final int exitCode =
                execute("--only", "gossip", "--nodes", "8", "--quick", "--measure", "latency,kill,freeze,pause,starve");
        assertEquals(0, exitCode, err::toString);
        final String report = Files.readString(folder.resolve("peers.md"));
        final String medians = report.substring(0, report.indexOf("99th percentile"));
        for (final Metric metric : Metric.values()) {
            assertEquals(metric != Metric.IDLE_TRAFFIC, medians.contains(metric.title()), report);
        }
        assertFalse(medians.matches("(?s).*Detection[^\n]*(timeout|-\\d).*"), report);
        assertTrue(out.toString().contains("ended in a verdict"), out::toString);
        assertFalse(medians.matches("(?s).*tolerated pause[^\n]*timeout.*"), report);
        assertFalse(out.toString().contains("INFO"), out::toString);
        assertFalse(ProcessHandle.current()
                .descendants()
                .anyMatch(child -> child.info().commandLine().orElse("").contains(NodeHost.class.getName())));
    }

    private int execute(final String... arguments) {
        final List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--out", folder.toString()));
        return new CommandLine(new PeersCommand())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(all.toArray(String[]::new));
    }
}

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
    @Tag("long")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "has no SIGSTOP")
    void shouldReportEveryTimeOfARealClusterAndLeaveNoProcess() throws IOException {
        final int exitCode = execute("--only", "gossip", "--nodes", "8", "--quick", "--measure", "latency,kill,freeze");
        assertEquals(0, exitCode, err::toString);
        final String report = Files.readString(folder.resolve("peers.md"));
        final String medians = report.substring(0, report.indexOf("99th percentile"));
        for (final Metric metric : Metric.values()) {
            assertEquals(metric != Metric.IDLE_TRAFFIC, medians.contains(metric.title()), report);
        }
        assertFalse(medians.matches("(?s).*Detection[^\n]*(timeout|-\\d).*"), report);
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

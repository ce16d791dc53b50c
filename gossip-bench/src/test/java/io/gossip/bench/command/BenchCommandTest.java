package io.gossip.bench.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.Options;
import picocli.CommandLine;

class BenchCommandTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "--fast",
                "--out",
                "Murge Murk",
                "(",
                "transport --rounds 0",
                "transport --only TCP",
                "transport -f 1",
                "peers --nodes 7",
                "peers --only serf",
                "peers --measure speed"
            })
    void shouldRefuseWhatItDoesNotKnow(final String arguments) {
        final CommandLine command = BenchCommand.commandLine();
        command.setErr(new PrintWriter(new StringWriter()));
        assertEquals(2, command.execute(arguments.split(" ")));
    }

    @ParameterizedTest
    @CsvSource({
        "Merge.allNewer, MergeBenchmark.allNewer, MergeBenchmark.checksum",
        "MergeBenchmark.allNewer, MergeBenchmark.allNewer, MergeBenchmark.checksum",
        "Seal.seal$, SealBenchmark.seal, SealBenchmark.cipher"
    })
    void shouldTakeNamesOfTheReportAndAddTheirBaselines(
            final String asked, final String chosen, final String baseline) {
        final Pattern names = Pattern.compile(Selection.withBaselines(List.of(Pattern.compile(asked))));
        assertTrue(names.matcher("io.gossip.bench." + chosen).matches(), names::pattern);
        assertTrue(names.matcher("io.gossip.bench." + baseline).matches(), names::pattern);
        assertFalse(names.matcher("io.gossip.bench.ReadBenchmark.read").matches(), names::pattern);
    }

    @Test
    void shouldFindNothingWhenNoNameFits() {
        assertEquals("", Selection.withBaselines(List.of(Pattern.compile("Murge"))));
        assertTrue(Selection.subjects().contains("Merge"));
    }

    @Test
    void shouldPrintALineForEachBenchmarkAndLogTheRest() throws CommandLineOptionException, RunnerException {
        System.setProperty("jmh.ignoreLock", "true");
        final ByteArrayOutputStream terminal = new ByteArrayOutputStream();
        final ByteArrayOutputStream log = new ByteArrayOutputStream();
        final ProgressFormat format =
                new ProgressFormat(new PrintStream(terminal, true, UTF_8), new PrintStream(log, true, UTF_8));
        for (final String name : List.of("Seal.seal$", "Seal.cipher$")) {
            final List<String> arguments =
                    List.of(name, "-f", "0", "-wi", "0", "-i", "1", "-r", "1ms", "-p", "length=85");
            new Runner(JmhArguments.parse(arguments).options(), format).run();
        }
        assertEquals(
                List.of("Measuring Seal.seal length=85", "Measuring Seal.cipher length=85"),
                terminal.toString(UTF_8).lines().toList());
        assertEquals(
                2,
                log.toString(UTF_8)
                        .lines()
                        .filter(line -> line.startsWith("# Run complete"))
                        .count());
    }

    @Test
    void shouldPrintHelp() {
        final StringWriter out = new StringWriter();
        final CommandLine command = BenchCommand.commandLine();
        command.setOut(new PrintWriter(out));
        assertEquals(0, command.execute("--help"));
        assertTrue(out.toString().contains("--quick"), out::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"QUICK", "FULL"})
    void shouldMeasureInForksWithTheProfilerOfAllocations(final String name) {
        for (final Options options : Profile.valueOf(name).passes(null, List.of("-Xmx1g"))) {
            assertTrue(options.getForkCount().get() > 0);
            assertEquals(1, options.getProfilers().size());
            assertEquals(List.of("-Xmx1g"), List.copyOf(options.getJvmArgs().get()));
        }
    }

    @Test
    void shouldRunEachQuickPassAtOneNumberOfOwners() {
        assertEquals(
                List.of(List.of("1024"), List.of("8192")),
                Profile.QUICK.passes(null, List.of()).stream()
                        .map(pass -> List.copyOf(pass.getParameter("owners").get()))
                        .toList());
    }

    @Test
    void shouldRunWhatIsAskedForOnly() {
        for (final Profile profile : Profile.values()) {
            final List<Options> passes = profile.passes("Merge", List.of());
            assertEquals(1, passes.size());
            assertEquals(List.of("Merge"), passes.get(0).getIncludes());
        }
    }
}

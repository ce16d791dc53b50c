package io.gossip.bench.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openjdk.jmh.runner.BenchmarkList;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/** How JMH's options combine with the launcher's defaults. {@link LauncherProcessTest} runs them. */
class JmhArgumentsTest {
    @Test
    void shouldPreferTheUsersOptionsToTheProfile() throws CommandLineOptionException {
        final Options options = options(Profile.QUICK, "-f 7 -wi 0 -r 3s -p owners=5,6 -foe false -jvmArgs -Xmx2g");
        assertEquals(7, options.getForkCount().get());
        assertEquals(0, options.getWarmupIterations().get());
        assertEquals(TimeValue.seconds(3), options.getMeasurementTime().get());
        assertEquals(
                List.of("5", "6"), List.copyOf(options.getParameter("owners").get()));
        assertFalse(options.shouldFailOnError().get());
        assertEquals(List.of("-Xmx2g"), List.copyOf(options.getJvmArgs().get()));
    }

    @Test
    void shouldTakeWhatIsLeftOutFromTheProfile() throws CommandLineOptionException {
        final Options quick = options(Profile.QUICK, "-t 1");
        assertEquals(1, quick.getForkCount().get());
        assertEquals(List.of("16"), List.copyOf(quick.getParameter("nodes").get()));
        final Options full = options(Profile.FULL, "-t 1");
        assertEquals(2, full.getForkCount().get());
        assertFalse(full.getParameter("nodes").hasValue());
        assertTrue(full.shouldFailOnError().get());
        assertTrue(full.getJvmArgs().get().contains("-Xmx1g"));
        assertEquals(List.of(), full.getProfilers());
    }

    @Test
    void shouldKeepAeronsFlagWhenTheUserAppendsJvmArguments() throws CommandLineOptionException {
        assertEquals(
                List.of(ForkFlags.FOR_AERON, "-XX:+UseZGC"),
                List.copyOf(options(Profile.FULL, "-jvmArgsAppend -XX:+UseZGC")
                        .getJvmArgsAppend()
                        .get()));
    }

    @Test
    void shouldPassTheSameFlagsWhenTheUserNamesAJvm() throws CommandLineOptionException {
        assertEquals(
                ForkFlags.FOR_ALL,
                List.copyOf(
                        options(Profile.FULL, "-jvm other/java").getJvmArgs().get()));
    }

    @ParameterizedTest
    @CsvSource({
        "-f 1 Seal.seal$, SealBenchmark.seal",
        "-f 1 SealBenchmark.seal$, SealBenchmark.seal",
        "Seal.seal$ -f 1 Place.find$, PlaceBenchmark.find SealBenchmark.seal",
        "Seal.seal -e Seal.sealAndOpen, SealBenchmark.seal"
    })
    void shouldSelectExactlyWhatMatchesEitherName(final String arguments, final String expected)
            throws CommandLineOptionException {
        final Options options = options(Profile.FULL, arguments);
        final List<String> selected = BenchmarkList.defaultList()
                .find(
                        OutputFormatFactory.createFormatInstance(System.out, VerboseMode.SILENT),
                        options.getIncludes(),
                        options.getExcludes())
                .stream()
                .map(BenchmarkListEntry::getUsername)
                .map(name -> name.replace("io.gossip.bench.", ""))
                .toList();
        assertEquals(expected, String.join(" ", selected));
    }

    @Test
    void shouldNotCountRegularExpressionsAsOptions() throws CommandLineOptionException {
        assertFalse(JmhArguments.parse(List.of()).hasOptions());
        assertFalse(JmhArguments.parse(List.of("Merge", "Read")).hasOptions());
        assertTrue(JmhArguments.parse(List.of("Merge", "-f1")).hasOptions());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "-f many | many",
                "-rf yaml | yaml",
                "-p owner=5 | name='owner'",
                "-f 1 Murge | regex=[Murge]",
                "Seal -e Seal | excluded=[Seal]",
                "-e ( | regex='('",
                "-v SILENT -prof nothing Seal | -lprof",
                "-l transport | write Transport"
            })
    void shouldNameTheMistakeWhenArgumentsAreWrong(final String arguments, final String expected) {
        assertRefused(expected, arguments.split(" ", -1));
    }

    @Test
    void shouldRefuseBeforeMeasuringWhenTheReportHasNoDirectory(@TempDir final Path folder) throws IOException {
        final String file = Files.createFile(folder.resolve("file")).toString();
        assertRefused(file, "--out", file);
    }

    private static void assertRefused(final String expected, final String... arguments) {
        final StringWriter errors = new StringWriter();
        assertEquals(
                2, BenchCommand.commandLine().setErr(new PrintWriter(errors)).execute(arguments));
        assertTrue(errors.toString().contains(expected), errors::toString);
    }

    private static Options options(final Profile profile, final String arguments) throws CommandLineOptionException {
        return new PlainJmhRun(
                        profile,
                        JmhArguments.parse(List.of(arguments.split(" ", -1))).options())
                .options();
    }
}

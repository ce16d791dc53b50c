package io.gossip.bench.locks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class LocksCommandTest {
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path folder;

    private int execute(final Path jars, final String arguments) {
        return new CommandLine(new LocksCommand())
                .setOut(new PrintWriter(new StringWriter()))
                .setErr(new PrintWriter(err, true))
                .execute(Stream.concat(
                                Stream.of(arguments.split(" ", -1)),
                                Stream.of("--jars", jars.toString(), "--out", folder.toString()))
                        .toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--contenders=1", "--rounds=0", "--seconds=0", "--warm-up=-1"})
    void shouldRefuseAValueThatIsOutOfRange(final String option) {
        assertEquals(2, execute(folder, option));
        assertTrue(err.toString().contains(option + "; use "), err::toString);
    }

    @Test
    void shouldNameTheRemedyWhenTheJarsAreMissing() {
        assertEquals(1, execute(folder.resolve("none"), "--only curator"));
        assertTrue(err.toString().contains("gossip-bench/target/peers"), err::toString);
    }

    @Test
    void shouldCompareTheMediansAndShowTheLeastFairRound() {
        final LocksReport report = new LocksReport();
        for (final long locks : List.of(9_000L, 1_000L, 3_000L)) {
            report.add(Durability.FSYNC, 2, LockLibrary.GOSSIP, new LockLoad.Result(locks, 1_000_000_000, 450, 50));
        }
        report.add(Durability.FSYNC, 2, LockLibrary.CURATOR, new LockLoad.Result(4_000, 2_000_000_000, 2_000, 0));
        assertEquals(
                List.of(
                        "| fsync | 2 | gossip | 3,000 | 1,000 to 9,000 | 1.50 | 10 | 5 |",
                        "| fsync | 2 | Curator | 2,000 | 2,000 to 2,000 |  | 100 | 0 |"),
                report.toMarkdown().subList(3, 5));
    }

    /** The class path of the tests has Curator already. */
    @Test
    @Tag("long")
    @Tag("full")
    void shouldMeasureBothLibrariesAndRemoveTheirFiles() throws IOException {
        assertEquals(
                0, execute(folder, "--modes fsync --contenders 2 --rounds 1 --seconds 1 --warm-up 0"), err::toString);
        final List<String> report = Files.readAllLines(folder.resolve("locks.md"));
        assertEquals(
                4, report.stream().filter(line -> line.startsWith("| fsync")).count(), report::toString);
        try (Stream<Path> files = Files.list(folder)) {
            assertEquals(List.of(), files.filter(Files::isDirectory).toList());
        }
    }
}

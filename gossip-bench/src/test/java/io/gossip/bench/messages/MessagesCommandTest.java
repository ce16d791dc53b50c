package io.gossip.bench.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;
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
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class MessagesCommandTest {
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path folder;

    private int execute(final String arguments) {
        final List<String> all = new ArrayList<>(List.of(arguments.split(" ", -1)));
        all.addAll(List.of("--jars", folder.toString(), "--out", folder.toString()));
        return new CommandLine(new MessagesCommand())
                .setOut(new PrintWriter(new StringWriter()))
                .setErr(new PrintWriter(err, true))
                .execute(all.toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--rounds=0", "--seconds=0", "--warm-up=-1"})
    void shouldRefuseAValueThatIsOutOfRange(final String option) {
        assertEquals(2, execute(option));
        assertTrue(err.toString().contains(option + "; use "), err::toString);
    }

    @Test
    void shouldCompareTheMediansAndAddUpTheFailures() {
        final MessagesReport report = new MessagesReport();
        final MessageLoad load = new MessageLoad(64, 1_000);
        for (final long count : List.of(9_000L, 1_000L, 3_000L)) {
            report.add(load, MessageLibrary.UDP, new MessageLoad.Result(count, 2, 1_000_000_000, 0));
        }
        report.add(load, MessageLibrary.JGROUPS, new MessageLoad.Result(12_000, 0, 2_000_000_000, 0));

        assertEquals(
                "| Requests, 64 in flight | gossip over UDP | 3,000 | 1,000 to 9,000 | 0.50 | 6 |",
                report.toMarkdown().get(3));
    }

    /** The class path of the tests has JGroups already. */
    @Test
    @Tag("long")
    @Tag("full")
    void shouldMeasureEachLoadBesideJGroups() throws IOException {
        assertEquals(0, execute("--only udp,jgroups --rounds 1 --seconds 1 --warm-up 0"), err::toString);

        final List<String> report = Files.readAllLines(folder.resolve("messages.md"));
        assertEquals(
                6,
                report.stream()
                        .filter(line -> line.matches(".* over (UDP|TCP) \\| [1-9].*"))
                        .count(),
                report::toString);
    }
}

package io.gossip.bench.links;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.bench.peers.Network;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class LinksCommandTest {
    private final StringWriter output = new StringWriter();

    @TempDir
    private Path out;

    private int run(final String link) {
        final PrintWriter writer = new PrintWriter(output, true);
        return new CommandLine(new LinksCommand())
                .setOut(writer)
                .setErr(writer)
                .execute("--only=TCP,AERON", "--links=" + link, "--out=" + out);
    }

    @ParameterizedTest
    @ValueSource(strings = {"80", "80/0/100", "80ms/10/100", "80/10/100/1"})
    void shouldRefuseAMalformedLink(final String link) {
        assertEquals(2, run(link));
        assertTrue(output.toString().contains("link='" + link + "'"), output::toString);
    }

    @Test
    @Tag("long")
    @Tag("full")
    void shouldSendNoFasterThanTheLinkAllows() throws IOException, InterruptedException {
        try (Network network = Network.open()) {
            assumeTrue(network.isIsolated(), Network.NO_NAMESPACE);
            final List<String> trial = network.enter(List.of("python3", "-c", "open('/dev/net/tun', 'r+b', 0)"));
            assumeTrue(new ProcessBuilder(trial).start().waitFor() == 0, "needs python3 and /dev/net/tun");
        }

        assertEquals(0, run("2/40/100"), output::toString);

        final List<String> lines = Files.readAllLines(out.resolve("links.md"));
        final List<String> rows =
                lines.stream().filter(line -> line.startsWith("| 2 | 40 |")).toList();
        final String[] copies = rows.get(1).split("\\|", -1);
        assertTrue(Double.parseDouble(copies[4]) >= 1 && Double.parseDouble(copies[5]) >= 1, output::toString);
        final String[] cells = rows.get(0).split("\\|", -1);
        assertTrue(Double.parseDouble(cells[4]) >= 2 && Double.parseDouble(cells[5]) >= 2, output::toString);
    }
}

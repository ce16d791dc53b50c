package io.gossip.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.xml.sax.SAXException;
import picocli.CommandLine;

/** What simulations print and write, and with which exit code they end. */
class SimCommandTest {
    private static final String SMALL = "sim --nodes 6 --duration 4s ";
    /** What would make a browser load, or run, something. */
    private static final Pattern ACTIVE =
            Pattern.compile("<script|<link|<iframe|<img|src=|href=|@import|url\\(| on[a-z]+=");

    @TempDir
    private Path folder;

    private record Result(int exitCode, String out, String err) {}

    private static Result execute(final String line) {
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        final CommandLine command = RootCommand.commandLine(Map.of());
        command.setOut(new PrintWriter(out));
        command.setErr(new PrintWriter(err));
        return new Result(command.execute(line.split(" ")), out.toString(), err.toString());
    }

    @Test
    void shouldPrintOneObjectThatIsTheSameForOneSeed() throws IOException {
        final Result result = execute(SMALL + "--scenario write,crash --loss 0,0.1 --seeds 2 --jobs 2 --json");
        assertEquals(0, result.exitCode(), result::err);
        assertEquals("", result.err());
        assertEquals(result.out().length() - 1, result.out().indexOf('\n'));
        final JsonNode root = new ObjectMapper().readTree(result.out());
        assertTrue(root.get("converged").booleanValue());
        assertEquals(4, root.get("points").size());
        final JsonNode first = root.get("points").get(0);
        assertEquals(2, first.get("runs").size());
        assertTrue(first.get("measures").get("convergence").get("p99").doubleValue() > 0, first::toString);
        assertEquals(2, first.get("measures").get("falsePositives").get("count").intValue());
        assertEquals(0, first.get("runs").get(1).get("falsePositives").intValue());
        assertNotEquals(
                first.get("runs").get(0).get("traceHash"),
                first.get("runs").get(1).get("traceHash"));

        final String command = root.get("command").textValue();
        assertTrue(command.startsWith("./gossip sim "), command);
        assertEquals(
                result.out(),
                execute(command.substring("./gossip ".length()) + " --json").out());
    }

    @Test
    void shouldRunWhatSharesAClusterInTheOrderOfTheOptions() throws IOException {
        final Result result =
                execute(SMALL + "--scenario write,burst --loss 0,0.1 --immediate-sends on,off --one-cluster --json");
        assertEquals(0, result.exitCode(), result::err);
        final JsonNode root = new ObjectMapper().readTree(result.out());
        assertTrue(root.get("command").textValue().endsWith(" --one-cluster"), result::out);
        final StringBuilder points = new StringBuilder();
        root.get("points")
                .forEach(point -> points.append(point.get("scenario").textValue())
                        .append(point.get("immediateSends").booleanValue() ? "+" : "-")
                        .append(point.get("loss").asText())
                        .append(' '));
        assertEquals(
                "write+0.0 write+0.1 write-0.0 write-0.1 burst+0.0 burst+0.1 burst-0.0 burst-0.1 ", points.toString());
    }

    /** Ticks say nothing of what takes a few milliseconds. */
    @Test
    void shouldTellHowLongWritesTakeAtEachRate() throws IOException {
        final Result result = execute(SMALL + "--rate 5,50 --value-length 200 --json");
        assertEquals(0, result.exitCode(), result::err);
        final JsonNode root = new ObjectMapper().readTree(result.out());
        assertTrue(
                root.get("command").textValue().startsWith("./gossip sim --scenario sustained --rate 5,50"),
                result::out);
        final JsonNode points = root.get("points");
        final JsonNode seldom = points.get(0).get("measures").get("convergenceMs");
        final JsonNode often = points.get(1).get("measures").get("convergenceMs");
        assertEquals(10 * seldom.get("count").intValue(), often.get("count").intValue());
        assertTrue(often.get("p50").doubleValue() > 0 && often.get("p50").doubleValue() < 5, result::out);
    }

    @Test
    void shouldPlaceNodesInRegions() throws IOException {
        final Result result = execute(SMALL + "--scenario write --regions 2 --round-trip 60ms --bandwidth 256 --json");
        assertEquals(0, result.exitCode(), result::err);
        final JsonNode root = new ObjectMapper().readTree(result.out());
        assertTrue(
                root.get("command").textValue().contains(" --regions 2 --round-trip 60ms --bandwidth 256 "),
                result::out);
        final JsonNode point = root.get("points").get(0);
        assertEquals(2, point.get("regions").intValue());
        assertTrue(point.get("measures").get("convergenceMs").get("p50").doubleValue() >= 30, result::out);
        final Result wrong = execute(SMALL + "--bandwidth 256");
        assertEquals(2, wrong.exitCode());
        assertTrue(wrong.err().contains("require several regions"), wrong::err);
    }

    @Test
    void shouldRefuseARateWhereNothingIsSustained() {
        final Result result = execute(SMALL + "--rate 5 --scenario write");
        assertEquals(2, result.exitCode());
        assertTrue(result.err().contains("--rate and --value-length are for the scenario sustained"), result::err);
        assertEquals(2, execute(SMALL + "--rate 0").exitCode());
    }

    @Test
    void shouldWriteAPageThatNeedsNothingElse() throws IOException, ParserConfigurationException, SAXException {
        final Path file = folder.resolve("report.html");
        final Result result = execute(SMALL + "--scenario crash --immediate-sends on,off --html " + file);
        assertEquals(0, result.exitCode(), result::err);
        final String page = Files.readString(file);
        assertFalse(ACTIVE.matcher(page).find(), "loads or runs something");
        final Document document =
                DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
        assertEquals("html", document.getDocumentElement().getTagName());
        assertEquals(2, document.getElementsByTagName("figure").getLength());
        assertEquals(3, document.getElementsByTagName("table").getLength());
        assertTrue(page.contains("./gossip sim --scenario crash --nodes 6 "), "how to repeat it");
    }

    @Test
    @Tag("long")
    void shouldShowTheKilledBesideTheFrozenAndSustainedWritesOnAPage() throws IOException {
        final Path file = folder.resolve("report.html");
        final Result result = execute(SMALL + "--scenario crash,freeze,sustained --html " + file);
        assertEquals(0, result.exitCode(), result::err);
        final String page = Files.readString(file);
        final List<String> shown = Pattern.compile("<h2>([^<]*)</h2>|<figcaption>(How [^<]*)</figcaption>")
                .matcher(page)
                .results()
                .map(found -> found.group(1) == null ? found.group(2) : found.group(1))
                .toList();
        assertEquals(
                List.of(
                        "crash, 6 nodes",
                        "How soon healthy nodes detect a fault",
                        "freeze, 6 nodes",
                        "How soon healthy nodes detect a fault",
                        "sustained 100/s, 6 nodes",
                        "How writes spread"),
                shown);
    }

    @Test
    void shouldPrintEachClusterAndCompareThem() {
        final Result one = execute(SMALL + "--scenario crash");
        assertTrue(one.out().startsWith("crash: "), one::out);
        assertTrue(one.out().contains("fault first detected after, s  "), one::out);
        assertTrue(one.out().contains("All live nodes agreed in the end."), one::out);
        assertFalse(one.out().contains("SCENARIO"), one::out);
        assertTrue(execute(SMALL + "--loss 0,0.05").out().contains("\nSCENARIO  NODES  "));
    }

    @Test
    @Tag("long")
    void shouldFailWhenNodesDoNotAgree() {
        final Result result = execute("sim --nodes 2 --scenario write --loss 1 --duration 1s --seed 5");
        assertEquals(1, result.exitCode());
        assertTrue(result.out().contains("NOT ALL LIVE NODES AGREED in the end, seeds 5."), result::out);
    }

    @Test
    void shouldSayThatMemoryIsMissingBeforeItBegins() {
        final Result result = execute("sim --nodes 50000");
        assertEquals(1, result.exitCode());
        assertTrue(result.err().startsWith("gossip: not enough memory"), result::err);
        assertTrue(result.err().contains("nodes=50000 heap="), result::err);
        assertEquals(1, result.err().lines().count());
    }
}

package io.gossip.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.cli.agent.AgentSettings;
import io.gossip.cli.agent.DutySettings;
import io.gossip.cli.agent.HookSettings;
import io.gossip.cli.agent.LocalAgents;
import io.gossip.cli.agent.NoticePrinter;
import io.gossip.cli.agent.RunningAgent;
import io.gossip.cli.control.ControlServer;
import io.gossip.cli.control.FieldWriter;
import io.gossip.cli.control.RequestHandler;
import io.gossip.cli.control.RunDirectory;
import io.gossip.cli.query.AgentProxy;
import io.gossip.cli.query.EventRow;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The commands about messages, with agents in this process: real ones, or ones that say what the test wants. */
@Timeout(60)
class MessageCommandsTest {
    private static final ConditionFactory WAIT = Awaitility.await()
            .pollInSameThread()
            .pollInterval(5, TimeUnit.MILLISECONDS)
            .atMost(1, TimeUnit.MINUTES);

    private static final NodeId B = NodeId.of("b");

    @TempDir
    private Path folder;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final List<RunningAgent> agents = new ArrayList<>();
    private RunDirectory directory;

    @BeforeEach
    void open() {
        directory = RunDirectory.open(folder.resolve("gossip"));
    }

    @AfterEach
    void close() {
        agents.forEach(RunningAgent::close);
    }

    private int execute(final String... arguments) {
        final CommandLine command = RootCommand.commandLine(Map.of("XDG_RUNTIME_DIR", folder.toString()));
        command.setOut(new PrintWriter(out));
        command.setErr(new PrintWriter(err));
        return command.execute(arguments);
    }

    private AgentProxy start(final String id, final HookSettings hooks, final NodeAddress... seeds) {
        final AgentSettings settings = LocalAgents.settings(id, List.of(seeds), hooks, DutySettings.NONE);
        final PrintStream to = new PrintStream(printed, true, StandardCharsets.UTF_8);
        final RunningAgent agent =
                RunningAgent.open(settings, directory, new NoticePrinter(to, true, Clock.systemUTC()));
        agents.add(agent);
        agent.start();
        return new AgentProxy(directory.socketOf(NodeId.of(id)));
    }

    private void awaitBoth(final AgentProxy... agents) {
        for (final AgentProxy agent : agents) {
            WAIT.until(() -> agent.get("role").size() == 2);
        }
    }

    /** Also to its own agent, in the order of publishing. */
    @Test
    void shouldTellWhoListensWhatIsPublished() throws InterruptedException {
        final AgentProxy a = start("a", HookSettings.NONE);
        final AgentProxy b = start("b", HookSettings.NONE, a.addressOf(NodeId.of("a")));
        awaitBoth(a, b);
        final BlockingQueue<Optional<EventRow>> heard = new LinkedBlockingQueue<>();
        final Thread listener = new Thread(() -> a.listen(
                List.of("t"),
                event -> heard.add(event) && event.map(EventRow::number).orElse(0L) < 3));
        listener.start();
        assertEquals(Optional.empty(), heard.take());

        assertEquals(0, execute("publish", "t", "--agent", "b", "--", "-1"), err::toString);
        assertEquals(0, execute("publish", "other", "x", "--agent", "b"), err::toString);
        assertEquals("", out.toString());
        assertEquals(0, execute("publish", "t", "ä", "--agent", "b", "--json"), err::toString);
        assertEquals("{\"topic\":\"t\",\"number\":3}\n", out.toString());
        listener.join();
        final List<String> values = heard.stream()
                .flatMap(Optional::stream)
                .map(event -> new String(event.value().orElseThrow(), StandardCharsets.UTF_8))
                .toList();
        assertEquals(List.of("-1", "ä"), values);
    }

    @Test
    void shouldRunACommandForEachEventAndGoOnWhenItFails() throws IOException {
        final Path file = folder.resolve("heard");
        final String line = "cat >> " + file + "; echo \" $MESSAGE_TOPIC $MESSAGE_FROM $MESSAGE_NUMBER\" >> " + file
                + "; echo 'too bad' >&2; exit 7";
        final AgentProxy a = start("a", new HookSettings(Optional.of(line), Map.of()));
        a.publish("t", "one".getBytes(StandardCharsets.UTF_8));
        a.publish("u", "$(two)".getBytes(StandardCharsets.UTF_8));
        final String failure = "\"topic\":\"u\",\"fact\":\"the command failed, exitCode=7 said='too bad'\"";
        WAIT.until(() -> printed.toString(StandardCharsets.UTF_8).contains(failure));
        assertEquals("one t a 1\n$(two) u a 2\n", Files.readString(file));
        final String first =
                printed.toString(StandardCharsets.UTF_8).lines().findFirst().orElseThrow();
        assertTrue(first.startsWith("{\"event\":\"started\""), first);
    }

    @Test
    void shouldPrintWhatEachAnswersAndWhoHasNot() throws IOException {
        final HookSettings ready =
                new HookSettings(Optional.empty(), Map.of("install", "cat; echo \" for $MESSAGE_FROM\""));
        final HookSettings full = new HookSettings(Optional.empty(), Map.of("install", "echo 'disk full' >&2; exit 3"));
        final AgentProxy a = start("a", ready);
        final AgentProxy b = start("b", full, a.addressOf(NodeId.of("a")));
        awaitBoth(a, b);
        assertEquals(0, execute("ask", "install", "v42; true", "--agent", "a", "--node", "a"), err::toString);
        assertEquals("a  v42; true for a\n", out.toString());

        assertEquals(1, execute("ask", "install", "v42", "--agent", "a", "--json"));
        final List<String> lines = out.toString().lines().toList();
        assertEquals("{\"event\":\"answer\",\"node\":\"a\",\"value\":\"v42 for a\"}", lines.get(1));
        assertTrue(
                lines.get(2)
                        .startsWith(
                                "{\"event\":\"missing\",\"node\":\"b\",\"reason\":\"REFUSED\",\"mayHaveRun\":true,"),
                lines.get(2));
        assertEquals(3, lines.size());
        assertTrue(err.toString().startsWith("gossip: no answer from 1 of 2: b: "), err::toString);
        assertTrue(err.toString().contains("exitCode=3 said='disk full'"), err::toString);

        assertEquals(1, execute("ask", "nothing", "--agent", "a", "--node", "b"));
        assertTrue(err.toString().contains("gossip: no answer from 1 of 1: b: "), err::toString);
    }

    /** As after Ctrl-C. */
    @Test
    @Tag("long")
    void shouldEndTheWorkForWhoIsGone() {
        final Path file = folder.resolve("begun");
        final String line = "touch " + file + "; sleep 1000";
        final AgentProxy a = start("a", new HookSettings(Optional.empty(), Map.of("t", line)));
        a.ask("t", new byte[0], Duration.ofHours(1), List.of(), answer -> !Files.exists(file));
        WAIT.until(() -> printed.toString(StandardCharsets.UTF_8).contains("the command took too long and was killed"));
    }

    /** An agent that says that, and ends. */
    private ControlServer saying(final FieldWriter... rows) {
        final RequestHandler handler = (request, reply) -> {
            for (final FieldWriter row : rows) {
                reply.row(row);
            }
        };
        return ControlServer.open(directory, NodeId.of("a"), handler, Duration.ofSeconds(20));
    }

    private static FieldWriter event(final String topic, final byte[] value) {
        return new EventRow(B, topic, 7, Optional.of(value)).toFields();
    }

    @Test
    void shouldPrintALineForEachEventThatIsSafeToShow() {
        final byte[] text = "x\n\u001b[2J".getBytes(StandardCharsets.UTF_8);
        try (ControlServer agent = saying(
                new FieldWriter(),
                event("t\u202e", text),
                EventRow.missed(B, 12).toFields(),
                new FieldWriter(),
                EventRow.missed(B, 0).toFields(),
                event("t", new byte[] {-1}))) {
            assertEquals(0, execute("listen"), agent.socket()::toString);
            assertEquals("b  t\\u202e  x\\u000a\\u001b[2J\nb  t  0xff\n", out.toString());
            assertEquals(
                    "gossip: missed up to 12 events, nodeId=b\ngossip: missed some events, nodeId=b\n", err.toString());
        }
    }

    @Test
    void shouldPrintAnObjectForEachEvent() {
        try (ControlServer agent = saying(
                new FieldWriter(),
                event("t", new byte[] {'x'}),
                EventRow.missed(B, 12).toFields(),
                event("t", new byte[] {-1}))) {
            assertEquals(0, execute("listen", "--json", "t"), agent.socket()::toString);
            assertEquals("""
                    {"event":"listening","topics":["t"]}
                    {"event":"message","node":"b","topic":"t","number":7,"value":"x"}
                    {"event":"missed","node":"b","atMost":12}
                    {"event":"message","node":"b","topic":"t","number":7,"hex":"ff"}
                    """, out.toString());
            assertEquals("", err.toString());
        }
    }
}

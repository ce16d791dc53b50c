package io.gossip.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.cli.control.ControlServer;
import io.gossip.cli.control.FieldReader;
import io.gossip.cli.control.FieldWriter;
import io.gossip.cli.control.Reply;
import io.gossip.cli.control.RunDirectory;
import io.gossip.cli.query.EntryRow;
import io.gossip.cli.query.MemberRow;
import io.gossip.cli.query.ValueRow;
import io.gossip.cli.query.Verb;
import io.gossip.cli.report.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** What people see fits their terminal; what programs read is whole. */
@Timeout(60)
class TerminalTest {
    private static final Optional<Terminal> USUAL = Optional.of(new Terminal(24, 80, true));
    private static final String LONG = "0123456789".repeat(500);

    @TempDir
    private Path folder;

    private String printed(final int members, final Optional<Terminal> terminal, final String... arguments) {
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        final RunDirectory directory = RunDirectory.open(folder.resolve("gossip"));
        try (ControlServer agent = ControlServer.open(
                directory,
                NodeId.of("agent"),
                (request, reply) -> answer(members, request, reply),
                Duration.ofSeconds(20))) {
            final CommandLine command =
                    RootCommand.commandLine(Map.of("XDG_RUNTIME_DIR", folder.toString()), () -> terminal);
            command.setOut(new PrintWriter(out));
            command.setErr(new PrintWriter(err));
            assertEquals(0, command.execute(arguments), err::toString);
            assertTrue(agent.socket().isAbsolute());
        }
        return out.toString();
    }

    private static void answer(final int members, final FieldReader request, final Reply reply) throws IOException {
        final Verb verb = Verb.parse(request.text());
        for (int i = 0; i < members; i++) {
            final NodeId id = NodeId.of("eu/shop-" + i + (i % 3 == 0 ? "-with-a-name-that-goes-on-for-long" : ""));
            if (verb == Verb.MEMBERS) {
                reply.row(new MemberRow(
                                id,
                                i == 1 ? NodeStatus.DOWN : NodeStatus.UP,
                                NodeStatus.UP,
                                false,
                                Optional.of(NodeAddress.parse("[2001:db8::1234:5678:9abc:" + i + "]:7946")),
                                true,
                                "1/2/3",
                                2,
                                1_000,
                                5_000,
                                "DATAGRAMS",
                                1)
                        .toFields());
            } else {
                final int most = (int) Math.min(LONG.length(), verb == Verb.ENTRIES ? request.int64() : LONG.length());
                reply.row(entry(id, "role", "primary"));
                reply.row(entry(id, "text", LONG.substring(0, most)));
                return;
            }
        }
    }

    private static FieldWriter entry(final NodeId id, final String key, final String value) {
        return new EntryRow(key, new ValueRow(id, NodeStatus.UP, value.getBytes(StandardCharsets.UTF_8))).toFields();
    }

    private static void assertFits(final String text) {
        text.lines().forEach(line -> assertTrue(line.codePointCount(0, line.length()) <= 80, line));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 300})
    void shouldFitMembersAndTheirValuesIntoATerminal(final int members) {
        final String text = printed(members, USUAL, "members");
        assertFits(text);
        assertTrue(text.contains("role=primary"), text);
        assertTrue(text.contains("DOWN"), text);
        assertTrue(text.lines().filter(line -> line.startsWith("eu/shop")).count() == members, text);
    }

    @Test
    void shouldCutNothingWhereAProgramReads() {
        final String text = printed(3, Optional.empty(), "members");
        assertTrue(text.contains("eu/shop-0-with-a-name-that-goes-on-for-long"), text);
        assertTrue(text.lines().findFirst().orElseThrow().contains("INCARNATION"), text);
    }

    @Test
    void shouldNeverCutAValueThatWasAskedFor() {
        for (final Optional<Terminal> terminal : List.of(USUAL, Optional.<Terminal>empty())) {
            final String text = printed(1, terminal, "get");
            assertTrue(text.contains(LONG), text);
            assertTrue(text.contains("role"), text);
        }
    }

    @Test
    @Tag("long")
    @Tag("platform")
    void shouldFitSimulationsIntoATerminal() {
        final String[] arguments = {"sim", "--nodes", "3,4", "--duration", "2s", "--scenario", "write,crash"};
        final String text = printed(0, USUAL, arguments);
        assertFits(text);
        assertTrue(text.contains("NODES"), text);
        assertTrue(printed(0, Optional.empty(), arguments).contains("B/NODE TO ALL"));
    }
}

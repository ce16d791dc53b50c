package io.gossip.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.cli.agent.AgentAdapter;
import io.gossip.cli.control.ControlServer;
import io.gossip.cli.control.RunDirectory;
import io.gossip.cli.report.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** {@code get}, {@code set} and {@code watch}, through the control socket of a running node. */
@Timeout(120)
class ValueCommandsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final StoreKey<Long> LENGTH = StoreKey.int64("length");

    @TempDir
    private Path folder;

    private final StringWriter err = new StringWriter();
    private Optional<Terminal> terminal = Optional.empty();
    private Gossiper node;
    private ControlServer server;

    @BeforeEach
    void open() {
        node = Gossiper.node("a").transport("udp").build();
        node.start();
        server = ControlServer.open(
                RunDirectory.open(folder.resolve("gossip")),
                node.nodeId(),
                new AgentAdapter(node, () -> true, () -> {}),
                TIMEOUT);
    }

    @AfterEach
    void close() {
        server.close();
        node.close();
    }

    private int execute(final String line, final Writer out) {
        final CommandLine command =
                RootCommand.commandLine(Map.of("XDG_RUNTIME_DIR", folder.toString()), () -> terminal);
        command.setOut(new PrintWriter(out));
        command.setErr(new PrintWriter(err));
        return command.execute(line.split(" ", -1));
    }

    private String run(final String line) {
        final StringWriter out = new StringWriter();
        assertEquals(0, execute(line, out), err::toString);
        return out.toString();
    }

    /** A running {@code watch}. Closing it closes its output, as {@code head} would. */
    private final class Watch extends Writer {
        private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
        private final CompletableFuture<Integer> exitCode = new CompletableFuture<>();
        private volatile boolean isClosed;

        Watch start(final String arguments) {
            new Thread(() -> exitCode.complete(execute("watch " + arguments, this))).start();
            return this;
        }

        String next() throws InterruptedException {
            return lines.take();
        }

        @Override
        public void write(final char[] text, final int offset, final int length) {
            new String(text, offset, length).lines().forEach(lines::add);
        }

        @Override
        public void flush() throws IOException {
            if (isClosed) {
                throw new IOException("closed");
            }
        }

        @Override
        public void close() {
            isClosed = true;
            assertEquals(0, exitCode.join(), err::toString);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        int64   | 42     | 2a00000000000000 | "value":42
        int64   | -2     | feffffffffffffff | "value":-2
        float64 | 0.75   | 000000000000e83f | "value":0.75
        float64 | NaN    | 000000000000f87f | "value":"NaN"
        bool    | true   | 01               | "value":true
        bytes   | 0x6100 | 6100             | "hex":"6100"
        utf8    | 42     | 3432             | "value":"42"
        """)
    void shouldWriteAndReadEachTypeAsItsCodecDoes(
            final String type, final String text, final String hex, final String json) {
        run("set k " + text + " --type " + type);
        assertEquals(
                hex, HexFormat.of().formatHex(node.values(StoreKey.bytes("k")).get(node.nodeId())));
        assertEquals(text + "\n", run("get k --node a --type " + type));
        assertTrue(run("get k --json --type " + type).endsWith(json + "}]}\n"));
    }

    @Test
    void shouldShowANumberInATerminalAndLeavePipesAndJsonUnchanged() {
        node.updateSelf(LENGTH, 42);
        final String escaped = "*" + "\\u0000".repeat(7);
        assertEquals(escaped + "\n", run("get length --node a"));
        assertTrue(run("get").contains(escaped));
        terminal = Optional.of(new Terminal(24, 80, false));
        assertTrue(run("get length --json").contains("\"value\":\"" + escaped));
        for (final String line : List.of("get", "get length", "get length --node a")) {
            assertTrue(run(line).contains("0x2a00000000000000 (42)"), line);
        }
    }

    @Test
    void shouldShowThePlausibleNumberFirstInTheListOfMembers() {
        terminal = Optional.of(new Terminal(24, 80, false));
        run("set load 0.7 --type float64");
        assertTrue(run("members").contains("load=0.7 (0x666666666666e63f)"));
        run("set load 42 --type int64");
        assertTrue(run("members").contains("load=42 (0x2a00000000000000)"));
    }

    @Test
    void shouldPrintAValueOfAnotherTypeInHexadecimalAndFail() {
        run("set k 42");
        final StringWriter out = new StringWriter();
        assertEquals(1, execute("get k --type int64", out));
        assertTrue(out.toString().contains("0x3432"), out::toString);
        assertTrue(err.toString().contains("node='a' type=int64 length=2"), err::toString);
    }

    @Test
    void shouldDeleteAKeyAfterItsTimeToLive() {
        run("set lasting x --ttl 1h30m");
        run("set brief x --ttl 0.05s");
        assertTrue(node.await(seen -> seen.values(StoreKey.utf8("brief")).isEmpty(), TIMEOUT));
        assertEquals("x\n", run("get lasting --node a"));
    }

    @Test
    void shouldWatchOneKeyOfAllNodesUntilItsOwnerLeaves() throws InterruptedException {
        node.updateSelf(LENGTH, 42);
        try (Watch watch = new Watch().start("length --type int64");
                Gossiper peer = Gossiper.node("b").transport("udp").build()) {
            assertEquals("put  a  length  42", watch.next());
            node.updateSelf(StoreKey.int64("length-of-another"), 1);
            peer.updateSelf(LENGTH, 7);
            peer.start(node.address());
            assertEquals("put  b  length  7", watch.next());
            peer.stop();
            assertEquals("remove  b  length", watch.next());
        }
    }

    @Test
    void shouldWatchAPrefixAsJson() throws InterruptedException {
        try (Watch watch = new Watch().start("--prefix jobs/ --json")) {
            assertEquals("{\"event\":\"watching\",\"key\":\"jobs/\",\"prefix\":true}", watch.next());
            run("set other x");
            run("set jobs/1 ");
            assertEquals("{\"event\":\"put\",\"node\":\"a\",\"key\":\"jobs/1\",\"value\":\"\"}", watch.next());
            run("set jobs/1 --delete");
            assertEquals("{\"event\":\"remove\",\"node\":\"a\",\"key\":\"jobs/1\"}", watch.next());
        }
    }

    @Test
    void shouldPrintEveryKeyAndTheLastOfManyValues() throws InterruptedException {
        final int keys = 1_000;
        for (int i = 0; i < keys; i++) {
            node.updateSelf(StoreKey.utf8("key-" + i), "line\n");
        }
        try (Watch watch = new Watch().start("--prefix  --node a")) {
            for (int i = 0; i < keys; i++) {
                assertTrue(watch.next().endsWith("  line\\u000a"));
            }
            for (long value = 1; value <= 10_000; value++) {
                node.updateSelf(LENGTH, value);
            }
            for (String line = watch.next(); !line.endsWith(" (10000)"); line = watch.next()) {
                assertFalse(line.contains("key-"), line);
            }
            assertEquals(10_000L, node.values(LENGTH).get(NodeId.of("a")));
        }
    }
}

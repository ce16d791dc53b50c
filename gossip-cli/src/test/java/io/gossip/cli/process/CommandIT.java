package io.gossip.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What commands print and with which exit code; the agents they talk to are processes. */
@Timeout(600)
@Execution(ExecutionMode.CONCURRENT)
@Tag("long")
@Tag("platform")
class CommandIT {
    @TempDir
    private Path folder;

    private static Cli.Running agent(final Cli cli, final String... arguments) throws IOException {
        final Cli.Running running = cli.start(arguments);
        Cli.await(() -> running.printed().contains("\n") || !running.process().isAlive());
        return running;
    }

    private static void assertFails(final Cli.Result result, final String message) {
        assertEquals(1, result.exitCode(), result::toString);
        assertTrue(result.err().startsWith("gossip: " + message), result::toString);
        assertEquals(result.err().length() - 1, result.err().indexOf('\n'), result::toString);
    }

    @Test
    void shouldAnswerForTwoAgents() throws IOException, InterruptedException {
        try (Cli cli = new Cli(folder)) {
            assertFails(cli.runApart("members"), "no agent is running, directory=");
            final Cli.Running a = agent(cli, "agent", "--id", "a", "--json", "--http", "0", "--set", "k=v=w");
            final JsonNode started = new ObjectMapper().readTree(a.printed());
            final String address = started.get("address").textValue();
            try (InputStream page =
                    URI.create(started.get("http").textValue()).toURL().openStream()) {
                assertTrue(new String(page.readAllBytes(), StandardCharsets.UTF_8).startsWith("<!doctype html>"));
            }

            assertFails(cli.runApart("agent", "--id", "b", "--bind", address), "");
            assertFails(cli.runApart("agent", "--id", "a"), "an agent with this id is already running, id='a'");
            assertEquals(new Cli.Result(0, "v=w\n", ""), cli.run("get", "k", "--node", "a"));

            final Cli.Running b = agent(cli, "agent", "--id", "b/ä", "--join", address);
            assertTrue(b.printed().contains("joined through " + address), b::printed);
            assertFails(cli.run("members"), "several agents are running, choose one with --agent, running=[a, b/ä]");
            assertFails(cli.run("members", "--agent", "z"), "no such agent is running, agent='z' running=[a, b/ä]");
            reads(cli, address);
            listens(cli);
            leaves(cli, a, b);
        }
    }

    private static void reads(final Cli cli, final String address) throws IOException, InterruptedException {
        final Cli.Result members = cli.run("members", "--agent", "a", "--json");
        final JsonNode rows = new ObjectMapper().readTree(members.out()).get("members");
        assertEquals(2, rows.size(), members::out);
        assertEquals("b/ä", rows.get(1).get("node").textValue());
        assertEquals("UP", rows.get(1).get("status").textValue());
        assertEquals("UP", rows.get(0).get("reportedStatus").textValue());
        assertTrue(rows.get(1).has("reportedStatus"), members::out);
        assertEquals(address, rows.get(0).get("address").textValue());
        assertEquals(1, rows.get(0).get("keys").intValue());

        final Cli.Result ping = cli.run("ping", "a", "--agent", "b/ä", "--json");
        // An answer that comes while the duty cycle that asked still lasts took no time by the node's clock.
        assertTrue(new ObjectMapper().readTree(ping.out()).get("roundTripNs").longValue() >= 0, ping::toString);
        assertEquals(0, ping.exitCode());
        assertFails(cli.run("ping", "b", address, "--agent", "a"), "no answer, address=" + address);
        assertFails(cli.run("ping", "nobody", "--agent", "a"), "not a known node");
        assertFails(cli.run("get", "nothing", "--agent", "a"), "no value, key='nothing'");
        assertFails(cli.run("set", "--delete", "nothing", "--agent", "a"), "no value, key='nothing'");
        assertFails(cli.run("set", "big", "x".repeat((64 << 10) + 1), "--agent", "a"), "");

        assertFails(cli.run("stat"), "several agents are running, choose one with --agent, running=[a, b/ä]");
        assertFails(cli.run("stat", "--agent", "z"), "no such agent has run, agent='z' known=[a, b/ä]");
        // What it says is up to a second old.
        Cli.await(() -> cli.run("stat", "--agent", "a").out().contains("held, 2 of 2 up, 2 needed"));
        final JsonNode stat = new ObjectMapper()
                .readTree(cli.run("stat", "--agent", "a", "--json").out());
        assertEquals("UP", stat.get("status").textValue());
        assertEquals("RUNNING", stat.get("state").textValue());
        assertEquals(2, stat.get("quorum").get("up").intValue());
        assertTrue(stat.get("counters").get("packets accepted").longValue() > 0, stat::toString);
    }

    /** Until its reader has seen enough, as {@code head} has. */
    private void listens(final Cli cli) throws IOException, InterruptedException {
        final Path code = folder.resolve("code");
        final Cli.Running listener = cli.launch(List.of(
                "sh",
                "-c",
                "{ \"$0\" -jar \"$1\" listen --json --agent a; echo $? > \"$2\"; } | head -n 1",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                Cli.JAR.toString(),
                code.toString()));
        Cli.await(() -> listener.printed().contains("\n"));
        // The first may be on its way before the reader has ended.
        Cli.await(() -> {
            cli.run("publish", "t", "v", "--agent", "a");
            return !listener.process().isAlive();
        });
        assertEquals(
                "{\"event\":\"listening\",\"topics\":[]}\n", listener.result().out());
        assertEquals("0\n", Files.readString(code));
    }

    private void leaves(final Cli cli, final Cli.Running a, final Cli.Running b)
            throws IOException, InterruptedException {
        assertEquals(new Cli.Result(0, "{\"toldAll\":true}\n", ""), cli.run("leave", "--agent", "b/ä", "--json"));
        assertEquals(0, b.result().exitCode());
        assertEquals("", b.result().err());
        final String table = cli.run("members").out();
        assertTrue(table.contains("DOWN (left)"), table);
        assertTrue(table.startsWith("NODE  STATUS       REPORTS  "), table);
        a.process().destroy();
        final Cli.Result end = a.result();
        assertEquals(0, end.exitCode());
        assertEquals("", end.err());
        for (final String line : end.out().lines().toList()) {
            assertTrue(new ObjectMapper().readTree(line).has("event"), line);
        }
        try (var files = Files.list(folder.resolve("gossip"))) {
            assertEquals(
                    List.of(".lock"),
                    files.map(file -> file.getFileName().toString()).toList());
        }
    }

    /** A service has no folder of a session, and whoever looks at it has one. */
    @Test
    void shouldFindAnAgentThatWasStartedInAnotherEnvironment() throws IOException, InterruptedException {
        final Path session = Files.createDirectory(folder.resolve("session"));
        try (Cli service = new Cli(folder, Map.of());
                Cli login = new Cli(folder, Map.of("XDG_RUNTIME_DIR", session.toString()))) {
            // By name, as others may run agents here, too.
            agent(service, "agent", "--id", "service");
            assertEquals(0, login.runApart("members", "--agent", "service").exitCode());
            assertEquals(0, login.runApart("leave", "--agent", "service").exitCode());
            agent(login, "agent", "--id", "login");
            assertEquals(0, service.runApart("members", "--agent", "login").exitCode());
            assertEquals(0, service.runApart("stat", "--agent", "login").exitCode());
        }
    }

    /** Each thread reserves much of what the process may have, so that there are soon no more. What is left is enough for the JVM itself. */
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs ulimit -v")
    void shouldAnswerAgainAfterItHadNoThreadLeftForAClient() throws IOException, InterruptedException {
        final List<SocketChannel> idle = new ArrayList<>();
        try (Cli cli = new Cli(folder)) {
            final Cli.Running agent = cli.launch(List.of(
                    "sh",
                    "-c",
                    "ulimit -v 24400000; exec \"$0\" -Xmx64m -Xss900m -XX:+UseSerialGC -jar \"$1\" agent --id a",
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    Cli.JAR.toString()));
            Cli.await(() ->
                    agent.printed().contains(" runs at ") || !agent.process().isAlive());
            for (int i = 0; i < 32; i++) {
                idle.add(SocketChannel.open(UnixDomainSocketAddress.of(folder.resolve("gossip/a.sock"))));
            }
            // They are given up after 5 seconds, and their threads end.
            Cli.await(
                    () -> cli.run("members").exitCode() == 0 || !agent.process().isAlive());
            if (!agent.process().isAlive()) {
                fail(agent.result().toString());
            }
        } finally {
            for (final SocketChannel client : idle) {
                client.close();
            }
        }
    }

    @Test
    void shouldLeaveWhenItsInputEndsEvenWhileItWaitsForSeeds() throws IOException, InterruptedException {
        try (Cli cli = new Cli(folder)) {
            final Cli.Running agent = cli.start("agent", "--id", "a", "--until-eof", "--join", "127.0.0.1:1");
            agent.process().getOutputStream().close();
            final Cli.Result result = agent.result();
            assertEquals(0, result.exitCode(), result::toString);
            assertEquals("", result.err());
        }
    }

    /** Whoever ends a process may close its input first, and the signal then comes while it leaves or has just left. */
    @Test
    void shouldEndWithoutAnErrorWhenTheSignalComesAfterTheEndOfItsInput() throws IOException, InterruptedException {
        try (Cli cli = new Cli(folder)) {
            for (final String awaited : new String[] {"", "", "", "", "a left", "a left", "a left", "a left"}) {
                final Cli.Running agent = agent(cli, "agent", "--id", "a", "--until-eof");
                agent.process().getOutputStream().close();
                Cli.await(() ->
                        agent.printed().contains(awaited) || !agent.process().isAlive());
                agent.process().toHandle().destroy();
                assertEquals(0, agent.process().waitFor(), "after '" + awaited + "'");
            }
        }
    }

    @Test
    void shouldTellOfAnAgentThatIsFrozenOrKilledUntilAnotherTakesItsPlace() throws IOException, InterruptedException {
        try (Cli cli = new Cli(folder)) {
            final Cli.Running first = agent(cli, "agent", "--id", "a");
            final String pid = String.valueOf(first.process().pid());
            assertEquals(0, new ProcessBuilder("kill", "-STOP", pid).start().waitFor());
            final String frozen = cli.run("stat").out();
            assertTrue(frozen.contains(pid) && frozen.contains("probes") && !frozen.contains("dead"), frozen);

            first.process().destroyForcibly().waitFor();
            assertTrue(Files.exists(folder.resolve("gossip/a.sock")));
            assertFails(cli.run("members"), "no agent is running");
            assertFalse(Files.exists(folder.resolve("gossip/a.sock")));
            final String dead = cli.run("stat").out();
            assertTrue(dead.contains(pid) && dead.contains("dead: these are its last values"), dead);

            final Cli.Running second = agent(cli, "agent", "--id", "a");
            final String alive = cli.run("stat").out();
            assertTrue(alive.contains(String.valueOf(second.process().pid())), alive);
        }
    }

    @Test
    void shouldWatchOneAgentUntilItHasEnded() throws IOException, InterruptedException {
        try (Cli cli = new Cli(folder)) {
            agent(cli, "agent", "--id", "a");
            final Cli.Running watch = cli.start("stat", "--watch");
            Cli.await(() -> watch.printed().contains("running"));
            agent(cli, "agent", "--id", "b");
            assertEquals(0, cli.run("leave", "--agent", "a").exitCode());
            final Cli.Result result = watch.result();
            assertEquals(0, result.exitCode(), result::toString);
            assertEquals("", result.err());
            assertFalse(result.out().contains("b "), result::out);
        }
    }

    @Test
    void shouldTellWrongUsageFromTrouble() throws IOException, InterruptedException {
        try (Cli cli = new Cli(folder)) {
            assertEquals(2, cli.runApart("agent", "--id", "").exitCode());
            assertEquals(2, cli.run("agent", "--id", "a", "--bind", "no:where").exitCode());
            assertFails(cli.runApart("agent", "--id", "a", "--bind", "203.0.113.1:1"), "");
            assertEquals(
                    1,
                    cli.runApart("agent", "--id", "a", "--transport", "pigeon").exitCode());
        }
    }

    /** Starts a shell script in which {@code "$@"} is the command. */
    private static Cli.Running inShell(final Cli cli, final String script) throws IOException {
        final String java =
                Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return cli.launch(
                List.of("sh", "-c", script, "sh", java, "-XX:TieredStopAtLevel=1", "-jar", Cli.JAR.toString()));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldFailWhenTheOutputIsLost() throws IOException, InterruptedException {
        try (Cli cli = new Cli(folder)) {
            final Cli.Running agent = inShell(cli, "exec \"$@\" agent --id a --set k=v > /dev/full");
            Cli.await(() -> cli.run("get", "k").exitCode() == 0);
            for (final String command : List.of("keygen", "get", "watch k", "agent --help")) {
                assertFails(
                        inShell(cli, "exec \"$@\" " + command + " > /dev/full").result(),
                        "cannot write to standard output");
            }
            assertEquals(0, cli.run("leave").exitCode());
            assertEquals(0, agent.result().exitCode(), "a lost log does not fail an agent");
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldSucceedWhenTheReaderHasClosedThePipe() throws IOException, InterruptedException {
        try (Cli cli = new Cli(folder)) {
            // The command starts only after "yes" has found the pipe closed.
            final String script = "{ yes 2> /dev/null; \"$@\" keygen; echo $? >&2; } | true";
            assertEquals("0\n", inShell(cli, script).result().err());
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldSucceedWhenTheCallerHasClosedTheOutput() throws IOException, InterruptedException {
        try (Cli cli = new Cli(folder)) {
            assertEquals(0, inShell(cli, "exec \"$@\" --version >&-").result().exitCode());
        }
    }
}

package io.gossip.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.cli.control.ControlException;
import io.gossip.cli.query.AgentProxy;
import io.gossip.jqwik.FreePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three agents as users start them, with a key: they meet, exchange values, lose one and have it back. */
@Timeout(600)
@Tag("long")
@Tag("platform")
class AgentIT {
    /** Goals in milliseconds on a quiet machine, printed beside what it took. */
    private static final long VALUES_MS = 2_000;

    private static final long DOWN_MS = 10_000;
    private static final long BACK_MS = 3_000;
    private static final List<String> IDS = List.of("a", "b", "c");

    @TempDir
    private Path folder;

    private Path keys() {
        return folder.resolve("keys");
    }

    @Test
    void shouldMeetLoseOneAndHaveItBack() throws IOException, InterruptedException {
        try (Cli cli = new Cli(folder)) {
            assertEquals(new Cli.Result(0, "", ""), cli.run("keygen", keys().toString()));
            final List<Cli.Running> agents = startThree(cli);
            final long allNs = startOfLast(cli);
            Cli.await(() -> IDS.stream().allMatch(id -> hasAllValues(cli, id)));
            final long values = millisSince(allNs);

            allHaveTheKey(cli);
            setIsReadElsewhere(cli);
            final String address = cli.agent("c").addressOf(NodeId.of("c")).toString();
            final long killNs = System.nanoTime();
            agents.get(2).process().destroyForcibly();
            Cli.await(() -> seesC(cli, "a", NodeStatus.DOWN) && seesC(cli, "b", NodeStatus.DOWN));
            final long down = millisSince(killNs);

            final long startNs = System.nanoTime();
            start(cli, "c", address, seed(cli));
            Cli.await(() -> seesC(cli, "a", NodeStatus.UP) && seesC(cli, "b", NodeStatus.UP));
            final long back = millisSince(startNs);
            Cli.await(() -> hasAllValues(cli, "c"));
            System.out.printf(
                    Locale.ROOT,
                    "three agents, LAN preset: values everywhere %d ms after all answered (goal %d),"
                            + " kill -9 to DOWN %d ms (goal %d), start to UP again %d ms (goal %d)%n",
                    values,
                    VALUES_MS,
                    down,
                    DOWN_MS,
                    back,
                    BACK_MS);
            leaveQuietly(agents.subList(0, 2));
        }
    }

    @Test
    void shouldLoadItsValuesFromADurableDirectoryAfterARestartUnderANewClusterId()
            throws IOException, InterruptedException {
        final String directory = folder.resolve("durable data").toString();
        try (Cli cli = new Cli(folder)) {
            final Cli.Running first = cli.start(
                    "agent", "--id", "a", "--durable-directory", directory, "--cluster", "old", "--set", "role=kept");
            Cli.await(() -> isListening(cli, "a"));
            assertEquals(0, cli.run("leave").exitCode());
            assertEquals(0, first.process().waitFor());

            cli.start(
                    "agent",
                    "--id",
                    "a",
                    "--durable-directory",
                    directory,
                    "--cluster",
                    "shop",
                    "--former-cluster",
                    "old");
            Cli.await(() -> isListening(cli, "a"));
            final Cli.Result values = cli.run("get", "role");
            assertTrue(values.out().contains("kept"), values::toString);
        }
    }

    private static long millisSince(final long ns) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - ns);
    }

    private List<Cli.Running> startThree(final Cli cli) throws IOException {
        final Cli.Running a = start(cli, "a", "127.0.0.1:" + FreePorts.next(), "");
        Cli.await(() -> isListening(cli, "a"));
        final String seed = seed(cli);
        final Path file = Files.writeString(Files.createTempFile(folder, "seeds", ""), seed);
        final Cli.Running c = cli.start(
                "agent",
                "--id",
                "c",
                "--set",
                "role=of-c",
                "--expect",
                "3",
                "--join",
                "file:" + file,
                "--keys",
                keys().toString());
        return List.of(a, start(cli, "b", "127.0.0.1:" + FreePorts.next(), seed), c);
    }

    private Cli.Running start(final Cli cli, final String id, final String bind, final String seed) throws IOException {
        final List<String> arguments = new ArrayList<>(
                List.of("agent", "--id", id, "--bind", bind, "--set", "role=of-" + id, "--keys", keys().toString()));
        if (!seed.isEmpty()) {
            arguments.addAll(List.of("--join", seed));
        }
        return cli.start(arguments.toArray(String[]::new));
    }

    private static String seed(final Cli cli) {
        return cli.agent("a").addressOf(NodeId.of("a")).toString();
    }

    /** The moment from which three agents run: when the last of them answers. */
    private static long startOfLast(final Cli cli) {
        Cli.await(() -> IDS.stream().allMatch(id -> isListening(cli, id)));
        return System.nanoTime();
    }

    private static boolean isListening(final Cli cli, final String id) {
        try {
            return cli.agent(id).addressOf(NodeId.of(id)).port() != 0;
        } catch (final ControlException e) {
            return false;
        }
    }

    private static boolean hasAllValues(final Cli cli, final String id) {
        try {
            return cli.agent(id).get("role").stream()
                    .map(row -> new String(row.value(), StandardCharsets.UTF_8))
                    .collect(Collectors.toSet())
                    .equals(Set.of("of-a", "of-b", "of-c"));
        } catch (final ControlException e) {
            return false;
        }
    }

    private static boolean seesC(final Cli cli, final String id, final NodeStatus status) {
        try {
            return cli.agent(id).members().stream()
                    .anyMatch(row -> row.node().value().equals("c") && row.status() == status);
        } catch (final ControlException e) {
            return false;
        }
    }

    private static void allHaveTheKey(final Cli cli) {
        Cli.await(() -> cli.run("keys", "--agent", "a").out().contains("3 of 3"));
    }

    private static void setIsReadElsewhere(final Cli cli) throws IOException, InterruptedException {
        assertEquals(new Cli.Result(0, "", ""), cli.runApart("set", "colour", "grün", "--agent", "b"));
        final AgentProxy a = cli.agent("a");
        Cli.await(() -> !a.get("colour").isEmpty());
        final Cli.Result json = cli.runApart("get", "colour", "--agent", "a", "--json");
        assertEquals(
                "{\"key\":\"colour\",\"values\":[{\"node\":\"b\",\"status\":\"UP\",\"value\":\"gr\\u00fcn\"}]}\n",
                json.out());
        assertEquals(0, json.exitCode());
    }

    /** On plain java nothing is printed but what the agent has to say; a signal is no failure. */
    private static void leaveQuietly(final List<Cli.Running> agents) throws IOException, InterruptedException {
        for (final Cli.Running agent : agents) {
            agent.process().destroy();
        }
        for (final Cli.Running agent : agents) {
            final Cli.Result result = agent.result();
            assertEquals("", result.err());
            assertEquals(0, result.exitCode(), result::out);
            assertTrue(result.out().stripTrailing().endsWith(" left"), result::out);
        }
    }
}

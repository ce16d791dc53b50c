package io.gossip.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.cli.agent.HookSettings;
import io.gossip.cli.agent.NoticePrinter;
import io.gossip.cli.agent.RunningAgent;
import io.gossip.cli.control.RunDirectory;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** An operator cures agents that report {@code falling-behind} by restarting them with the settings of the printed remedy. */
@Tag("long")
@Timeout(300)
class FallingBehindTest {
    private static final Pattern REMEDY = Pattern.compile("or set (\\w+) and (\\w+) to (\\d+) on all nodes");
    private static final Pattern ADDRESS = Pattern.compile("a runs at ([^,]+),");

    // Together about twice the initial budget, and half of what the remedy suggests.
    private static final int WRITES_PER_SECOND = 25;
    private static final String VALUE = "x".repeat(200);

    /** The problem needs ten seconds to arise, and the agent two more to print it. */
    private static final int WRITES_UNTIL_REPORT = 13 * WRITES_PER_SECOND;

    @TempDir
    private Path folder;

    private final Map<String, String> environment = new HashMap<>();
    private final List<RunningAgent> agents = new ArrayList<>();
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @AfterEach
    void stopAgents() {
        for (final RunningAgent agent : agents) {
            agent.close();
            agent.printFarewell();
        }
        agents.clear();
        printed.reset();
    }

    @Test
    void shouldKeepUpWhenTheRemedyIsApplied() {
        environment.putAll(Map.of(
                "XDG_RUNTIME_DIR", folder.toString(), "GOSSIP_BYTE_BUDGET", "4KiB", "GOSSIP_MAX_BYTE_BUDGET", "4KiB"));
        runClusterUntil(writes -> match(REMEDY).find());

        final Matcher remedy = match(REMEDY);
        assertTrue(remedy.find());
        for (final String setting : List.of(remedy.group(1), remedy.group(2))) {
            environment.put("GOSSIP_" + setting.replaceAll("[A-Z]", "_$0").toUpperCase(Locale.ROOT), remedy.group(3));
        }
        stopAgents();

        runClusterUntil(writes -> writes == WRITES_UNTIL_REPORT);
        assertFalse(match(REMEDY).find(), () -> printed.toString(StandardCharsets.UTF_8));
    }

    private Matcher match(final Pattern pattern) {
        return pattern.matcher(printed.toString(StandardCharsets.UTF_8));
    }

    private void runClusterUntil(final IntPredicate isDone) {
        start("--id a");
        start("--id b --join "
                + match(ADDRESS).results().findFirst().orElseThrow().group(1));
        final CommandLine command = RootCommand.commandLine(environment).setOut(new PrintWriter(new StringWriter()));
        final long startNs = System.nanoTime();
        for (int writes = 0; !isDone.test(writes); writes++) {
            // This sets the write rate.
            LockSupport.parkNanos(startNs + TimeUnit.SECONDS.toNanos(writes) / WRITES_PER_SECOND - System.nanoTime());
            assertEquals(0, command.execute("set", "key" + writes % 500, VALUE + writes, "--agent", "a"));
        }
    }

    private void start(final String arguments) {
        final String line = "agent --configured --bind 127.0.0.1:0 --transport udp " + arguments;
        final CommandLine.ParseResult parsed =
                RootCommand.commandLine(environment).parseArgs(line.split(" ", -1));
        final NodeOptions options = (NodeOptions)
                parsed.subcommand().commandSpec().mixins().get("node").userObject();
        final RunningAgent agent = RunningAgent.open(
                options.settings(Map.of(), HookSettings.NONE),
                RunDirectory.open(folder.resolve("gossip")),
                new NoticePrinter(new PrintStream(printed, true, StandardCharsets.UTF_8), false, Clock.systemUTC()));
        agents.add(agent);
        agent.start();
    }
}

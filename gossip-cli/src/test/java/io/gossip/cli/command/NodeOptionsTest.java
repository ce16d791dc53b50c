package io.gossip.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.GossiperConfiguration;
import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.cli.agent.AgentSettings;
import io.gossip.cli.agent.HookSettings;
import io.gossip.cli.agent.NoticePrinter;
import io.gossip.cli.agent.RunningAgent;
import io.gossip.cli.control.RunDirectory;
import io.gossip.spi.file.SettingLog;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** How {@code gossip agent} combines its options with the external settings. */
@Timeout(60)
class NodeOptionsTest {
    @TempDir
    private Path folder;

    private final Map<String, String> environment = new HashMap<>();
    private final List<String> warnings = new ArrayList<>();
    private final StringWriter output = new StringWriter();

    @BeforeEach
    void setUp() {
        environment.putAll(Map.of("XDG_RUNTIME_DIR", folder.toString(), "HOSTNAME", "host"));
    }

    private AgentSettings settings(final String line) {
        final CommandLine.ParseResult parsed =
                RootCommand.commandLine(environment).parseArgs(line.split(" ", -1));
        final NodeOptions options = (NodeOptions)
                parsed.subcommand().commandSpec().mixins().get("node").userObject();
        return SettingLog.redirect(warnings::add, () -> options.settings(Map.of(), HookSettings.NONE));
    }

    private static GossiperConfiguration configuration(final AgentSettings settings) {
        try (Gossiper node = settings.builder().nodeId(settings.node()).build()) {
            return node.configuration();
        }
    }

    private int execute(final String line) {
        final CommandLine command = RootCommand.commandLine(environment);
        command.setOut(new PrintWriter(output));
        command.setErr(new PrintWriter(output));
        return command.execute(line.split(" ", -1));
    }

    @Test
    void shouldNameTheVariablesThatItIgnoresWithoutTheirValues() {
        environment.putAll(Map.of(
                "GOSSIP_REQUIRE_KEYS",
                "true",
                "GOSSIP_KEYS",
                "secret",
                "GOSSIP_CONFIG",
                "missing",
                "GOSSIP_ZONE",
                "",
                "GOSSIP_MEMBER_DOMAINS",
                "a=main",
                "GOSSIP_SERVICE_HOST",
                "10.96.0.7"));
        final GossiperConfiguration configuration = configuration(settings("agent"));
        assertEquals(
                List.of(
                        "the agent ignores these settings, ignored=[GOSSIP_CONFIG, GOSSIP_KEYS, GOSSIP_REQUIRE_KEYS]: add"
                                + " --configured to apply them"),
                warnings);
        assertEquals(NodeAddress.parse("127.0.0.1:0"), configuration.bind());
        assertEquals(MembershipMode.OPEN, configuration.node().membershipMode());
    }

    @Test
    void shouldRefuseToStartWithoutRequiredKeysAndPrintEachWarningOnce() {
        environment.putAll(Map.of(
                "GOSSIP_REQUIRE_KEYS", "true",
                "GOSSIP_BIND", "127.0.0.1:0",
                "GOSSIP_NODE_ID", "${POD}",
                "GOSSIP_TOLERATED_PAUSE", "5"));
        assertEquals(2, execute("agent --configured"));
        final List<String> lines = output.toString().lines().toList();
        assertEquals(3, lines.size(), output::toString);
        assertTrue(lines.get(0).contains("the placeholder was not expanded"), output::toString);
        assertTrue(lines.get(1).endsWith("write 5s for seconds"), output::toString);
        assertTrue(lines.get(2).startsWith("gossip: keys are required"), output::toString);
    }

    @Test
    void shouldLetOptionsOverrideSettingsButNotTheirDefaults() throws IOException {
        final Path file = Files.writeString(folder.resolve("settings"), """
                gossip.node-id = "shop-1"
                gossip.cluster-id = shop
                gossip.bind = 127.0.0.1
                gossip.members = shop-[0-2]
                gossip.transport = aeron
                gossip.leave-timeout = 7.5s
                """);
        environment.put("GOSSIP_CONFIG", file.toString());
        final AgentSettings settings = settings("agent --configured");
        assertEquals(NodeId.of("shop-1"), settings.node());
        assertEquals(Duration.ofMillis(7_500), settings.leaveTimeout());
        final GossiperConfiguration read = configuration(settings);
        assertEquals("shop", read.node().clusterId());
        assertEquals(NodeAddress.parse("127.0.0.1:7946"), read.bind());
        assertEquals(MembershipMode.MANAGED, read.node().membershipMode());
        assertEquals("aeron", read.transport().orElseThrow());

        final GossiperConfiguration overridden = configuration(
                settings(
                        "agent --configured --id shop-2 --cluster default --bind 127.0.0.1:0 --transport udp --join file:seeds"));
        assertEquals(NodeId.of("shop-2"), overridden.node().nodeId());
        assertEquals("default", overridden.node().clusterId());
        assertEquals(NodeAddress.parse("127.0.0.1:0"), overridden.bind());
        assertEquals("udp", overridden.transport().orElseThrow());
        assertEquals(List.of(), warnings);
    }

    @Test
    void shouldJoinThroughAListOfHostsAndRanges() {
        assertEquals(
                "[a:7946, b:1, shop-0.gossip:7946, shop-1.gossip:7946, 10.0.0.5:2, [fd00::5:7946]:7946]",
                settings("agent --join a,b:1 shop-[0-1].gossip --join [10.0.0.5]:2,fd00::5:7946")
                        .join()
                        .toString());
        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(warnings.get(0).contains("seed='fd00::5:7946'"), warnings::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"file:7946,7947", "file:[1-2]", "file+a,b", "dns+gossip:7946"})
    void shouldPassASeedWithASchemeWholeToItsProvider(final String seed) {
        assertEquals(List.of(), settings("agent --expect 2 --join " + seed).join());
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a named pipe")
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldReadTheSettingsFileOnceSoThatItMayBeAPipe() throws IOException, InterruptedException {
        final String pipe = folder.resolve("settings").toString();
        assertEquals(0, new ProcessBuilder("mkfifo", pipe).start().waitFor());
        environment.put("GOSSIP_CONFIG", pipe);
        final Process writer = new ProcessBuilder("sh", "-c", "echo gossip.node-id=piped > \"$0\"", pipe).start();
        try {
            assertEquals(NodeId.of("piped"), settings("agent --configured").node());
        } finally {
            writer.destroy();
        }
    }

    @Test
    void shouldObserveADeclaredClusterThroughTheConfiguredSeeds() {
        try (Gossiper member =
                Gossiper.node("member").transport("udp").members("member").build()) {
            member.start();
            environment.putAll(Map.of(
                    "GOSSIP_BIND", "127.0.0.1:0",
                    "GOSSIP_SEEDS", member.address().toString(),
                    "GOSSIP_MEMBERS", "member",
                    "GOSSIP_VOTERS", "member",
                    "GOSSIP_ONLOOKER", "true"));
            final PrintStream out = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
            try (RunningAgent agent = RunningAgent.open(
                    settings("agent --configured"),
                    RunDirectory.open(folder.resolve("gossip")),
                    new NoticePrinter(out, false, Clock.systemUTC()))) {
                agent.start();
                Awaitility.await()
                        .atMost(Duration.ofMinutes(1))
                        .until(() -> execute("members --json") == 0
                                && output.toString().contains("{\"node\":\"member\",\"status\":\"UP\""));
                assertFalse(output.toString().contains("\"left\":true"), output::toString);
                member.stop();
                Awaitility.await()
                        .atMost(Duration.ofMinutes(1))
                        .until(() ->
                                execute("members") == 0 && output.toString().contains("DOWN (left)"));
            }
        }
    }
}

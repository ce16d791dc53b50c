package io.gossip.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gossip.NodeAddress;
import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.PrintingProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/** The command of each release and this one on one machine: each talks to the others' agents, and all agents are one cluster. */
@Timeout(600)
@Tag("long")
class ReleasedCommandIT {
    private static final ConditionFactory WAIT = Awaitility.await()
            .pollInSameThread()
            .pollInterval(5, TimeUnit.MILLISECONDS)
            .atMost(10, TimeUnit.MINUTES);

    /** Have keys, events and questions. */
    private static final List<Release> SINCE_SECOND =
            Release.sweep().stream().skip(1).toList();

    private final Map<Release, PrintingProcess> agents = new EnumMap<>(Release.class);

    @TempDir(factory = ShortPath.class)
    private Path folder;

    /** The released commands refuse a folder whose path is too long for a Unix socket, such as the temporary folder of macOS. */
    static final class ShortPath implements TempDirFactory {
        @Override
        public Path createTempDirectory(final AnnotatedElementContext element, final ExtensionContext context)
                throws IOException {
            final Path shared = Path.of("/tmp");
            return Files.isDirectory(shared)
                    ? Files.createTempDirectory(shared, "junit-")
                    : Files.createTempDirectory("junit-");
        }
    }

    @AfterEach
    void killAgents() {
        agents.values().forEach(PrintingProcess::kill);
    }

    /** What members publish, as far as an agent has heard it. */
    private Path heardBy(final String agent) {
        return folder.resolve("heard-by-" + agent);
    }

    private static String writesTo(final Path file) {
        return "cat >> " + file;
    }

    /** The first release has no keys, so the others take what is not sealed, too. */
    private PrintingProcess start(final Release release, final Path keys, final NodeAddress seed) throws IOException {
        final List<String> command = new ArrayList<>(JavaInstallation.SHORT_LIVED);
        command.add(0, JavaInstallation.current().launcher());
        command.addAll(
                List.of("-jar", ReleasedBuild.findOrSkip(release).command().toString()));
        command.addAll(
                List.of("agent", "--id", release.commit(), "--cluster", StoredData.CLUSTER, "--preset", "local"));
        command.addAll(List.of("--join", seed.toString(), "--set", "role=released", "--json"));
        if (SINCE_SECOND.contains(release)) {
            command.addAll(List.of("--keys", keys.toString(), "--answer", PresentAgent.TOPIC + "=cat"));
            command.addAll(List.of("--on-event", writesTo(heardBy(release.commit()))));
        }
        final ProcessBuilder builder =
                FinishedProcess.withoutJvmOptions(new ProcessBuilder(command)).redirectErrorStream(true);
        builder.environment().put("XDG_RUNTIME_DIR", folder.toString());
        final PrintingProcess agent = new PrintingProcess(release.commit(), builder.start(), line -> {}, () -> {});
        agent.begin();
        return agent;
    }

    @Test
    void shouldTalkToEachOthersAgents() throws IOException {
        final Path keys = Release.SECOND.copy("keys", folder);
        Files.writeString(keys, "plain\n", StandardOpenOption.APPEND);
        for (final Release release : Release.sweep()) {
            ReleasedBuild.findOrSkip(release);
        }
        try (PresentAgent present = new PresentAgent(folder, keys, 0, writesTo(heardBy(PresentAgent.ID)))) {
            for (final Release release : Release.sweep()) {
                agents.put(release, start(release, keys, present.address()));
            }
            agents.values().forEach(agent -> agent.await("\"started\""));
            final BuiltCommand command = BuiltCommand.present(folder);
            WAIT.until(() -> isComplete(command, PresentAgent.ID));
            for (final Release release : Release.sweep()) {
                WAIT.until(() -> isComplete(command, release.commit()));
            }
            for (final Release release : Release.sweep()) {
                final BuiltCommand released = BuiltCommand.of(ReleasedBuild.findOrSkip(release), folder);
                assertTrue(isComplete(released, PresentAgent.ID));
                expectDone(released, PresentAgent.ID, release);
                expectDone(command, release.commit(), release);
            }
            final List<String> talking = Stream.concat(
                            SINCE_SECOND.stream().map(Release::commit), Stream.of(PresentAgent.ID))
                    .sorted()
                    .toList();
            WAIT.until(() -> talking.stream().allMatch(to -> talking.stream().allMatch(from -> hasHeard(to, from))));
            // They seal what they send each other.
            final String holders = "\"holders\":[\"" + String.join("\",\"", talking) + "\"]";
            WAIT.until(() -> command.run("keys --json --agent present").out().contains(holders));
            knowsWhatTheFirstCannot(command);
            forgets(command, agents.get(Release.FIRST));
        }
    }

    /** Runs all that a release's command can do and its agent understands. */
    private static void expectDone(final BuiltCommand command, final String agent, final Release release) {
        final List<String> lines =
                new ArrayList<>(List.of("members", "get role", "set role busy", "ping present", "stat"));
        if (SINCE_SECOND.contains(release)) {
            lines.addAll(List.of("keys", "publish news from-" + agent));
            lines.add("ask " + PresentAgent.TOPIC + " x --node present --node " + release);
        }
        for (final String line : lines) {
            final BuiltCommand.Result result = command.run(line + " --json --agent " + agent);
            assertEquals(0, result.exitCode(), () -> line + " to " + agent + ": " + result);
        }
    }

    private boolean hasHeard(final String agent, final String publisher) {
        try {
            final Path heard = heardBy(agent);
            return Files.exists(heard) && Files.readString(heard).contains("from-" + publisher);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The agent of the first release neither tells some things nor takes some requests. */
    private static void knowsWhatTheFirstCannot(final BuiltCommand command) {
        final String toFirst = " --agent " + Release.FIRST.commit();
        assertFalse(command.run("members --json" + toFirst).out().contains("\"link\""));
        assertTrue(command.run("members" + toFirst).out().contains("  LINK  WIRE\n"));
        final BuiltCommand.Result refused = command.run("forget present" + toFirst);
        assertEquals(1, refused.exitCode());
        assertTrue(refused.err().startsWith("gossip: the agent runs an earlier release "), refused::err);
        assertEquals(
                refused.err().replace("FORGET", "PUBLISH"),
                command.run("publish news hello" + toFirst).err());
        WAIT.until(() -> members(command, PresentAgent.ID).stream()
                .anyMatch(member -> member.get("node").textValue().equals(Release.FIRST.commit())
                        && member.get("wireVersion").asInt(-1) == 0));
    }

    private static void forgets(final BuiltCommand command, final PrintingProcess first) {
        final String forget = "forget " + Release.FIRST.commit() + " --agent present";
        final BuiltCommand.Result early = command.run(forget);
        assertEquals(1, early.exitCode());
        assertTrue(early.err().contains("nodeId=" + Release.FIRST + " status=UP"), early::err);
        first.kill();
        WAIT.until(() -> command.run(forget).exitCode() == 0);
        assertTrue(command.run("members --agent present").out().contains("DOWN (left)"));
        assertEquals(1, command.run("forget nobody --agent present").exitCode());
    }

    private static List<JsonNode> members(final BuiltCommand command, final String agent) {
        final String printed = command.run("members --json --agent " + agent).out();
        try {
            final List<JsonNode> members = new ArrayList<>();
            new ObjectMapper().readTree(printed).get("members").forEach(members::add);
            return members;
        } catch (final JsonProcessingException e) {
            throw new IllegalStateException("no object, printed=" + printed, e);
        }
    }

    private static boolean isComplete(final BuiltCommand command, final String agent) {
        final List<JsonNode> members = members(command, agent);
        return members.size() == 1 + Release.sweep().size()
                && members.stream()
                        .allMatch(member -> member.get("status").textValue().equals("UP"));
    }
}

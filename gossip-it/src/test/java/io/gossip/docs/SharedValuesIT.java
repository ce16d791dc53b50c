package io.gossip.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.PrintingProcess;
import io.gossip.it.process.UserClassPath;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Compiles the classes that shared-values.md prints or links, and runs its programs. The processes of its service receive SIGTERM. */
@Tag("long")
@DisabledOnOs(OS.WINDOWS)
class SharedValuesIT {
    private static final Pattern CLASS = Pattern.compile("```java\n(import .*?)```", Pattern.DOTALL);

    @TempDir
    private Path folder;

    private final List<PrintingProcess> started = new ArrayList<>();

    @AfterEach
    void kill() {
        started.forEach(PrintingProcess::kill);
    }

    @BeforeEach
    void compile() throws Exception {
        final Snippets classes = new Snippets(folder);
        final Page page = new Page(Sources.ROOT.resolve("docs/shared-values.md"));
        page.linkedClasses().forEach(classes::add);
        classes.add(LinkedExample.source(page.file(), "SharedCounter"));
        classes.add(LinkedExample.source(page.file(), "OrderService"));
        CLASS.matcher(page.text()).results().forEach(block -> classes.add(block.group(1)));
        classes.run();
    }

    @Test
    void shouldKeepAFeatureFlagThroughARollout() throws IOException {
        final FinishedProcess run = FinishedProcess.run(java("FeatureFlags"));
        assertEquals("new-checkout=true", run.output().strip(), run::errors);
    }

    @Test
    void shouldKeepTheLastRequestsOfEachProcess() throws IOException {
        final PrintingProcess first = start(0, "");
        final String seed = addressOf(first);
        for (int i = 0; i < 2; i++) {
            final PrintingProcess second = start(1, seed);
            second.terminate();
            assertEquals(1, second.printed("copied=true").size(), second::toString);
        }
        first.terminate();
        assertEquals(List.of("total=30 copied=false"), first.printed("total="), first::toString);

        final PrintingProcess fromDisk = start(0, "");
        fromDisk.terminate();
        assertEquals(List.of("total=40 copied=false"), fromDisk.printed("total="), fromDisk::toString);
    }

    @Test
    void shouldWaitForTheValuesWhileTheSeedPausesForLongerThanTheJoinTime() throws IOException {
        final PrintingProcess first = start(0, "");
        final String seed = addressOf(first);
        start(1, seed).terminate();

        signal(first, "-STOP");
        final PrintingProcess successor = launch(1, seed);
        successor.awaitNone("serving at ", Long.MIN_VALUE, Duration.ofSeconds(5));
        successor.await("waiting for the counts");
        signal(first, "-CONT");
        successor.await("serving at ");
        successor.terminate();

        first.terminate();
        assertEquals(List.of("total=30 copied=false"), first.printed("total="), first::toString);
    }

    @Test
    void shouldReadAFeatureFlagWhenTheSeedPausesForLongerThanTheJoinTime() throws IOException {
        final Path program = Files.writeString(folder.resolve("PausedSeed.java"), """
                import io.gossip.*;
                import java.util.concurrent.*;

                class PausedSeed {
                    public static void main(String[] args) {
                        Gossiper seed = Gossiper.node("seed").agentMode(AgentMode.INVOKER).build();
                        new FeatureFlags(seed).set("flag", true);
                        seed.start();
                        Executors.newScheduledThreadPool(1).scheduleWithFixedDelay(seed::doWork, 5_000, 5, TimeUnit.MILLISECONDS);
                        FeatureFlags flags = new FeatureFlags(Gossiper.node("joiner").build());
                        try {
                            flags.start(seed.address());
                            System.out.println(flags.isOn("flag"));
                        } finally {
                            System.exit(0);
                        }
                    }
                }
                """);
        final String classPath = folder + File.pathSeparator + UserClassPath.udp();
        assertEquals(
                0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-cp", classPath, program.toString()));
        final FinishedProcess run = FinishedProcess.run(java("PausedSeed"));
        assertEquals("true", run.output().strip(), run::errors);
    }

    private static String addressOf(final PrintingProcess process) {
        return process.printed("serving at ").get(0).substring("serving at ".length());
    }

    private static void signal(final PrintingProcess process, final String signal) {
        assertEquals(
                0,
                FinishedProcess.run(new ProcessBuilder("sh", "-c", "kill " + signal + " " + process.pid()))
                        .exitCode());
    }

    private ProcessBuilder java(final String... arguments) {
        final List<String> command = new ArrayList<>(JavaInstallation.SHORT_LIVED);
        command.add(0, JavaInstallation.current().launcher());
        command.addAll(
                List.of(JavaInstallation.errorsOnly(), "-cp", folder + File.pathSeparator + UserClassPath.udp()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command);
    }

    private PrintingProcess start(final int slot, final String seed) throws IOException {
        final PrintingProcess process = launch(slot, seed);
        process.await("serving at ");
        return process;
    }

    private PrintingProcess launch(final int slot, final String seed) throws IOException {
        final ProcessBuilder builder =
                java("OrderService", Integer.toString(slot)).redirectErrorStream(true);
        builder.environment()
                .putAll(Map.of(
                        "GOSSIP_NODE_ID",
                        "shop-" + slot,
                        "GOSSIP_BIND",
                        "127.0.0.1:0",
                        "GOSSIP_SEEDS",
                        seed,
                        "GOSSIP_EXPECTED_MEMBERS",
                        "1",
                        "GOSSIP_TOLERATED_PAUSE",
                        "30s"));
        if (slot == 0) {
            builder.environment()
                    .put("GOSSIP_DURABLE_DIRECTORY", folder.resolve("data").toString());
        }
        final PrintingProcess process = new PrintingProcess("shop-" + slot, builder.start(), line -> {}, () -> {});
        started.add(process);
        process.begin();
        return process;
    }
}

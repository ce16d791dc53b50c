package io.gossip.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.docs.CommandCalls.Call;
import io.gossip.it.LongTests;
import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.PrintingProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whoever types what a page says to type gets no error: each line that calls the command is run in the page's order, in a folder of its own. Of
 * lines that take long, {@link PagesTest} checks the options.
 */
@Timeout(value = 1_200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Execution(ExecutionMode.CONCURRENT)
@Tag("long")
class PageCommandsIT {

    /** Ask an agent. Where a page has some, its agents are started, too. */
    private static final Set<String> QUESTIONS =
            Set.of("members", "get", "set", "ping", "forget", "keys", "publish", "ask", "leave", "stat");

    /** Are simulated in a few seconds, all runs of a line together; with {@code -Dlong} in half a minute. */
    private static final long MOST_NODES = LongTests.areOn() ? 200 : 100;

    /** What is simulated for as long as the scenario says takes many times as long. */
    private static final List<String> BRIEFLY = List.of("--duration", "10s");

    private static final Path COMMAND = Sources.ROOT.resolve("gossip-cli/target/gossip.jar");

    private static final Pattern ADDRESS = Pattern.compile("127\\.0\\.0\\.1:\\d+");

    private final FreeAddresses places = new FreeAddresses();

    @TempDir
    private Path folder;

    static List<Page> pagesWithCalls() throws IOException {
        return Page.all().stream()
                .filter(page -> CommandCalls.lines(page).stream().anyMatch(PageCommandsIT::endsSoon))
                .toList();
    }

    private static boolean endsSoon(final Call call) {
        return switch (call.name()) {
            case "agent", "bench", "listen", "watch" -> false;
            case "sim" -> call.simulatedNodes() <= MOST_NODES;
            default -> true;
        };
    }

    @ParameterizedTest
    @MethodSource("pagesWithCalls")
    void shouldDoWhatItIsToldTo(final Page page) throws IOException {
        final List<Call> calls = CommandCalls.lines(page);
        final boolean needsAgents = calls.stream().anyMatch(call -> QUESTIONS.contains(call.name()));
        final List<PrintingProcess> agents = new ArrayList<>();
        try {
            for (final Call call : calls) {
                if (endsSoon(call)) {
                    final FinishedProcess run = FinishedProcess.run(process(call));
                    assertEquals(0, run.exitCode(), () -> call + "\n" + run.output() + run.errors());
                } else if (call.name().equals("agent") && needsAgents) {
                    final PrintingProcess agent = new PrintingProcess(
                            call.toString(),
                            process(call).redirectErrorStream(true).start(),
                            line -> {},
                            () -> {});
                    agents.add(agent);
                    agent.begin();
                    agent.await("control socket");
                }
            }
        } finally {
            agents.forEach(PrintingProcess::kill);
        }
    }

    private ProcessBuilder process(final Call call) {
        final boolean isLong = call.name().equals("sim") && !call.words().contains("--duration");
        final List<String> command = Stream.of(
                        List.of(JavaInstallation.current().launcher()),
                        JavaInstallation.SHORT_LIVED,
                        List.of("-jar", COMMAND.toString()),
                        call.words().stream().map(this::here).toList(),
                        isLong ? BRIEFLY : List.<String>of())
                .flatMap(List::stream)
                .toList();
        final ProcessBuilder builder = FinishedProcess.withoutJvmOptions(new ProcessBuilder(command));
        builder.directory(folder.toFile()).environment().put("XDG_RUNTIME_DIR", folder.toString());
        return builder;
    }

    /** {@return the same with a port that is free} */
    private String here(final String word) {
        return ADDRESS.matcher(word).replaceAll(address -> places.of(address.group()));
    }
}

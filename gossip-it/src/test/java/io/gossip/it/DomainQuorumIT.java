package io.gossip.it;

import static org.awaitility.Awaitility.await;

import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.PrintingProcess;
import io.gossip.it.process.UserClassPath;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three processes with {@code members} and a failure domain each lose and regain their quorum. */
@Tag("long")
class DomainQuorumIT {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final List<Process> processes = new ArrayList<>();

    /** A process with the last line of each kind that it has printed, by the line's first word. */
    private record Member(Process process, Map<String, String> lines) {
        String awaitAddress() {
            await().atMost(LIMIT).until(() -> lines.containsKey("address"));
            return lines.get("address");
        }

        void awaitState(final String pattern) {
            await().atMost(LIMIT).until(() -> lines.getOrDefault("state", ""), state -> state.matches(pattern));
        }
    }

    private Member start(final String... arguments) throws IOException {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JavaInstallation.SHORT_LIVED);
        command.addAll(List.of("-cp", UserClassPath.udp(), DomainProcess.class.getName()));
        command.addAll(List.of(arguments));
        final Process process =
                new ProcessBuilder(command).redirectErrorStream(true).start();
        processes.add(process);
        final Map<String, String> lines = new ConcurrentHashMap<>();
        new PrintingProcess("store-" + arguments[0], process, line -> keep(line, lines), () -> {}).begin();
        return new Member(process, lines);
    }

    private static void keep(final String line, final Map<String, String> lines) {
        final int blank = line.indexOf(' ');
        if (blank > 0) {
            lines.put(line.substring(0, blank), line.substring(blank + 1));
        }
    }

    @AfterEach
    void killAll() {
        processes.forEach(Process::destroyForcibly);
    }

    @Test
    void shouldBeUpOnlyWhileTwoOfThreeRun() throws IOException {
        final Member first = start("1");
        final String seed = first.awaitAddress();
        first.awaitState("NOT_IN_QUORUM 1 of 3");

        final Member second = start("2", seed);
        final Member third = start("3", seed);
        List.of(first, second, third).forEach(member -> member.awaitState("UP 3 of 3"));

        third.process().destroyForcibly();
        List.of(first, second).forEach(member -> member.awaitState("UP 2 of 3"));
        second.process().destroyForcibly();
        first.awaitState("(SUSPECT_)?NOT_IN_QUORUM 1 of 3");

        final Member restarted = start("3", seed);
        List.of(first, restarted).forEach(member -> member.awaitState("UP 2 of 3"));
    }
}

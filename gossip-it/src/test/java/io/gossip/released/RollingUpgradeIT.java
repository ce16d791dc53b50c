package io.gossip.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.it.LongTests;
import io.gossip.it.TransportUnderTest;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.PrintingProcess;
import io.gossip.it.process.UserClassPath;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Three processes of the newest release are upgraded one by one and then rolled back, while each runs the {@link LoadProgram}. {@code
 * -Dreleased=COMMIT} selects another release, from release 7 on.
 */
@Tag("long")
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RollingUpgradeIT {
    private final String current = UserClassPath.allTransports() + File.pathSeparator + UserClassPath.image();
    private final Map<String, Member> running = new TreeMap<>();
    private final List<Member> launched = new ArrayList<>();

    @TempDir
    private Path folder;

    private record Member(String classPath, Process process, PrintingProcess output) {}

    @AfterEach
    void killProcesses() {
        launched.forEach(member -> member.output().kill());
    }

    static Stream<Arguments> upgrades() {
        final String commit = System.getProperty("released");
        final List<Release> releases = commit != null
                ? List.of(Release.of(commit))
                : Release.since(LongTests.areFull() ? Release.EIGHTH : Release.newest());
        return releases.stream()
                .flatMap(release -> Stream.of(TransportUnderTest.values())
                        .filter(transport ->
                                transport != TransportUnderTest.TCP || release.compareTo(Release.TWELFTH) >= 0)
                        .map(transport -> Arguments.of(release, transport)));
    }

    @ParameterizedTest
    @MethodSource("upgrades")
    void shouldKeepWorkingDuringAnUpgradeAndARollback(final Release release, final TransportUnderTest transport)
            throws IOException, InterruptedException {
        final List<Path> jars = ReleasedBuild.findOrSkip(release).jars();
        final String modules = jars.stream()
                .filter(jar -> jar.getFileName().toString().matches("gossip-(duties|services|transport-tcp)-.*"))
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        final String released = UserClassPath.aeronOf(jars) + File.pathSeparator + modules;

        for (final String id : LoadProgram.IDS) {
            launch(id, transport, released);
        }
        awaitProgress();
        for (final String classPath : List.of(current, released)) {
            for (final String id : LoadProgram.IDS) {
                stop(id);
                launch(id, transport, classPath);
                awaitProgress();
            }
        }
        for (final Member member : running.values()) {
            member.process().getOutputStream().write('\n');
            member.process().getOutputStream().flush();
        }
        running.values().forEach(member -> member.output().await(LoadProgram.CONVERGED));
        for (final String id : LoadProgram.IDS) {
            stop(id);
        }
        for (final Member member : launched) {
            System.out.println(member.output());
            assertEquals(List.of(), member.output().printed(LoadProgram.VIOLATION));
            // Release 7 lets so many requests overtake a delayed one that its own receivers refuse it.
            if (release != Release.SEVENTH || member.classPath().equals(current)) {
                assertEquals(List.of(), member.output().printed(LoadProgram.UNANSWERED));
            }
        }
    }

    private void launch(final String id, final TransportUnderTest transport, final String classPath)
            throws IOException {
        final List<String> command = new ArrayList<>(JavaInstallation.SHORT_LIVED);
        command.add(0, JavaInstallation.current().launcher());
        command.addAll(transport.jvmFlags());
        // The releases need a raised rate for this load. Of the upgraded members, only the first keeps that setting.
        if (!classPath.equals(current) || id.equals(LoadProgram.IDS.get(0))) {
            command.add("-D" + LoadProgram.RAISES_RATE + "=true");
        }
        command.addAll(List.of("-Xmx128m", "-cp", classPath, LoadProgram.class.getName()));
        command.addAll(List.of(id, transport.transportName(), folder.toString()));
        running.values().stream()
                .findFirst()
                .ifPresent(seed -> command.add(
                        seed.output().printed(LoadProgram.STARTED).get(0).substring(LoadProgram.STARTED.length())));
        final Process process =
                new ProcessBuilder(command).redirectErrorStream(true).start();
        final Member member = new Member(classPath, process, new PrintingProcess(id, process, line -> {}, () -> {}));
        launched.add(member);
        running.put(id, member);
        member.output().begin();
        member.output().await(LoadProgram.STARTED);
    }

    private void stop(final String id) throws IOException, InterruptedException {
        final Member member = running.remove(id);
        member.process().getOutputStream().close();
        assertEquals(0, member.process().waitFor(), member.output()::toString);
    }

    /** Waits for two reports of each member, because the first may count work from before the call. */
    private void awaitProgress() {
        final long nowNs = System.nanoTime();
        for (final Member member : running.values()) {
            member.output().await(LoadProgram.PROGRESS, member.output().await(LoadProgram.PROGRESS, nowNs));
        }
    }
}

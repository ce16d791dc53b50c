package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.PrintingProcess;
import io.gossip.it.process.UserClassPath;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Real processes that are killed, frozen and restarted in turn. What they write shows that never two work at one part. */
@DisabledOnOs(OS.WINDOWS)
@Tag("long")
class DutiesIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    private final Map<String, PrintingProcess> processes = new TreeMap<>();
    private final List<Moment> moments = new ArrayList<>();
    private long readLength;

    /** Who had which part at some moment. */
    private record Moment(int part, long term, long atNs, String member) {}

    private void start(final String id) throws IOException {
        final List<String> command =
                new ArrayList<>(List.of(JavaInstallation.current().launcher()));
        command.addAll(JavaInstallation.SHORT_LIVED);
        command.addAll(List.of("-cp", UserClassPath.duties(), DutyProcess.class.getName(), id, folder.toString()));
        final PrintingProcess process = new PrintingProcess(
                id, new ProcessBuilder(command).redirectErrorStream(true).start(), line -> {}, () -> {});
        process.begin();
        processes.put(id, process);
    }

    @AfterEach
    void endAll() {
        processes.values().stream().filter(PrintingProcess::isRunning).forEach(PrintingProcess::kill);
    }

    private static void signal(final PrintingProcess process, final String name) throws Exception {
        assertEquals(
                0,
                new ProcessBuilder("kill", name, String.valueOf(process.pid()))
                        .start()
                        .waitFor());
    }

    /** Reads on where it stopped. @return all that was written so far, in that order */
    private List<Moment> moments() throws IOException {
        final Path witness = folder.resolve(DutyProcess.WITNESS);
        if (Files.notExists(witness)) {
            return moments;
        }
        try (SeekableByteChannel file = Files.newByteChannel(witness)) {
            final ByteBuffer unread = ByteBuffer.allocate((int) (file.size() - readLength));
            file.position(readLength).read(unread);
            final String text = StandardCharsets.US_ASCII.decode(unread.flip()).toString();
            final String lines = text.substring(0, text.lastIndexOf('\n') + 1);
            readLength += lines.length();
            lines.lines()
                    .map(line -> line.split(" ", -1))
                    .forEach(words -> moments.add(new Moment(
                            Integer.parseInt(words[0]), Long.parseLong(words[1]), Long.parseLong(words[2]), words[3])));
        }
        return moments;
    }

    /** Waits until somebody works at each part after now. */
    private Set<String> awaitAllParts() throws IOException {
        final long sinceNs = System.nanoTime();
        while (System.nanoTime() - sinceNs < PATIENCE.toNanos()) {
            final Set<Integer> parts = new HashSet<>();
            final Set<String> members = new HashSet<>();
            for (final Moment moment : moments()) {
                if (moment.atNs > sinceNs) {
                    parts.add(moment.part);
                    members.add(moment.member);
                }
            }
            if (parts.size() == DutyProcess.PARTS) {
                return members;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
        return fail("a part has nobody, processes=" + processes);
    }

    /** On a busy machine the threads of a process go on for some milliseconds. */
    private void awaitSilence(final String member) throws IOException {
        while (moments().stream()
                .anyMatch(moment -> moment.member.equals(member)
                        && System.nanoTime() - moment.atNs < TimeUnit.MILLISECONDS.toNanos(200))) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }

    @Test
    void shouldNeverHaveTwoAtOnePartWhenProcessesAreKilledFrozenAndRestarted() throws Exception {
        for (int i = 0; i < 4; i++) {
            start("d" + i);
        }
        final String killed = awaitAllParts().iterator().next();
        processes.get(killed).kill();
        awaitAllParts();
        start(killed);

        final String frozen = awaitAllParts().iterator().next();
        signal(processes.get(frozen), "-STOP");
        awaitSilence(frozen);
        assertTrue(!awaitAllParts().contains(frozen), "others go on");
        signal(processes.get(frozen), "-CONT");
        awaitAllParts();

        for (int i = 0; i < 4; i++) {
            processes.get("d" + i).terminate();
            start("d" + i);
            processes.get("d" + i).await("started");
            awaitAllParts();
        }
        endAll();
        assertOneAtATime(moments());
    }

    private static void assertOneAtATime(final List<Moment> moments) {
        moments.sort(Comparator.comparingLong(Moment::atNs));
        final Map<Integer, Moment> last = new TreeMap<>();
        for (final Moment moment : moments) {
            final Moment before = last.put(moment.part, moment);
            if (before != null && !before.member.equals(moment.member)) {
                assertTrue(before.term < moment.term, () -> "two at once: " + before + " and " + moment);
            }
        }
        assertEquals(DutyProcess.PARTS, last.size());
    }
}

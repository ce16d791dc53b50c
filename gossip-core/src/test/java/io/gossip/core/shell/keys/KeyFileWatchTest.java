package io.gossip.core.shell.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.NodeAddress;
import io.gossip.NodeConfig;
import io.gossip.NodeCounter;
import io.gossip.NodeId;
import io.gossip.core.finding.Finding;
import io.gossip.core.finding.FindingCode;
import io.gossip.core.node.NodeMemory;
import io.gossip.core.seal.KeyFile;
import io.gossip.core.seal.KeySet;
import io.gossip.core.seal.SealKey;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files are read by the thread that asks, and time is what the test says: rule K1 of {@link io.gossip.core.seal}. */
class KeyFileWatchTest {
    private static final long TEN_SECONDS = TimeUnit.SECONDS.toNanos(10);
    private static final String FIRST = key(1);
    private static final String SECOND = key(2);

    private final NodeMemory memory = NodeMemory.create(
            NodeConfig.builder(NodeId.of("a")).build(), 1, new NodeAddress("127.0.0.1", 1), new Random(1), () -> 1);

    @TempDir
    private Path directory;

    private Path file;
    private KeyFileWatch watch;
    private long nowNs;

    private static String key(final int number) {
        final byte[] secret = new byte[SealKey.SECRET_LENGTH];
        secret[0] = (byte) number;
        return new SealKey(secret).text();
    }

    private void makePrivate() throws IOException {
        if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        }
    }

    @BeforeEach
    void begin() throws IOException {
        file = Files.writeString(directory.resolve("keys"), FIRST);
        makePrivate();
        final KeyFile read = new KeyFile(file);
        watch = new KeyFileWatch(read, read.read(), memory, Runnable::run);
        assertNull(watch.nextOrNull(nowNs));
    }

    /** @return what the next reading brings */
    private KeySet next() {
        nowNs += TEN_SECONDS;
        final KeySet keys = watch.nextOrNull(nowNs);
        assertNull(watch.nextOrNull(nowNs + 1));
        return keys;
    }

    @Test
    void shouldGoByWhatIsInTheFileAndNotByItsTime() throws IOException {
        Files.setLastModifiedTime(file, FileTime.fromMillis(1));
        assertNull(next());
        Files.writeString(file, "# the same\r\n" + FIRST + "\r\n");
        assertNull(next());
        Files.writeString(file, SECOND);
        assertNull(watch.nextOrNull(nowNs + TEN_SECONDS - 1), "not yet");
        assertNotNull(next());
        assertNull(next());
    }

    @Test
    void shouldKeepItsKeysAndSaySoWhenTheFileIsWrongS11() throws IOException {
        Files.writeString(file, SECOND.substring(0, 40));
        assertNull(next());
        assertEquals(1, memory.counters().value(NodeCounter.KEY_FILES_REFUSED));
        final String fact = memory.findings().get(0).fact();
        assertTrue(fact.contains("line=1, keyFile=" + file), fact);
        assertFalse(fact.contains(SECOND.substring(10, 14)), fact);
        Files.delete(file);
        assertNull(next());
        Files.writeString(file, SECOND);
        makePrivate();
        assertNotNull(next());
        assertFalse(memory.openFindings().has(FindingCode.KEY_FILE));
    }

    /** A program may pass its keys through a named pipe, which it writes only once. */
    @Test
    @DisabledOnOs(OS.WINDOWS)
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldNotBlockAStartWhenTheFileIsAPipe() throws IOException, InterruptedException {
        replaceFileWithPipe();
        watch.onStart();
        assertEquals(0, memory.counters().value(NodeCounter.KEY_FILES_REFUSED));
    }

    /** The writer's open returns when the reload has opened the pipe, and the reload then waits for its contents. */
    @Test
    @DisabledOnOs(OS.WINDOWS)
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldNotBlockAStartWhileAReloadWaitsForAPipeThatHasBeenReplaced() throws IOException, InterruptedException {
        final List<Thread> reloads = startReloadFromPipe();
        try (OutputStream writer = Files.newOutputStream(file)) {
            Files.delete(file);
            Files.writeString(file, SECOND);

            watch.onStart();

            writer.write(FIRST.getBytes(StandardCharsets.UTF_8));
        }
        reloads.get(0).join();
        assertNull(watch.nextOrNull(nowNs));
        reloads.get(1).start();
        reloads.get(1).join();
        assertNotNull(watch.nextOrNull(nowNs), "the first poll of the run reads the new file");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldStartWithTheCurrentKeysWhenAReloadIsAboutToEnd() throws IOException, InterruptedException {
        startReloadFromPipe();
        final Thread start = new Thread(watch::onStart);
        try (OutputStream writer = Files.newOutputStream(file)) {
            Files.delete(file);
            Files.writeString(file, SECOND);
            writer.write(FIRST.getBytes(StandardCharsets.UTF_8));

            start.start();
            while (start.isAlive() && start.getState() != Thread.State.TIMED_WAITING) {
                start.join(1);
            }
        }
        start.join();

        assertNotNull(watch.nextOrNull(nowNs));
    }

    private void replaceFileWithPipe() throws IOException, InterruptedException {
        Files.delete(file);
        assertEquals(0, new ProcessBuilder("mkfifo", file.toString()).start().waitFor());
    }

    /** Starts a reload that blocks until the pipe is written. Returns the threads of this reload and, unstarted, of later ones. */
    private List<Thread> startReloadFromPipe() throws IOException, InterruptedException {
        final KeyFile read = new KeyFile(file);
        final List<Thread> reloads = new ArrayList<>();
        watch = new KeyFileWatch(read, read.read(), memory, task -> reloads.add(new Thread(task)));
        replaceFileWithPipe();
        assertNull(watch.nextOrNull(nowNs));
        reloads.get(0).start();
        return reloads;
    }

    @ParameterizedTest
    @CsvSource({
        "rw-r--r--, every user of this machine can read the keys",
        "rw-rw-rw-, every user of this machine can change the keys",
        "rw-rw----, every user in the file's group can change the keys"
    })
    @DisabledOnOs(OS.WINDOWS)
    void shouldWarnUntilItsAdviceIsFollowedWhenOthersCanUseTheFile(final String permissions, final String fact)
            throws IOException, InterruptedException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
        next();
        final Finding found = memory.findings().get(0);
        assertTrue(found.fact().startsWith(fact));
        assertEquals(0, new ProcessBuilder(found.remedy().split(" ")).start().waitFor());
        next();
        next();
        assertEquals(List.of(), memory.findings());
    }

    /** A secret of Kubernetes with {@code defaultMode: 0400} and {@code fsGroup}: its owner is root, and the group that of the pod. */
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldTakeAFileThatItsGroupReads() throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--r-----"));
        next();
        next();
        assertEquals(List.of(), memory.findings());
    }

    /** A secret as Kubernetes mounts it unless told otherwise: this process may not change its mode, and reads it as everybody does. */
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldNotAdviseToLockItselfOutOfAFileOfSomebodyElse() throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assumeTrue(Files.isWritable(Path.of("/")), "only root can give a file away");
        Files.setAttribute(file, "unix:uid", 65_534);
        next();
        assertTrue(memory.findings().get(0).remedy().contains("defaultMode: 0400"));
    }

    @Test
    void shouldWarnWhenPlainIsListedForMoreThanADayS11() throws IOException {
        Files.writeString(file, SECOND + "\nplain");
        assertNotNull(next());
        nowNs += TimeUnit.DAYS.toNanos(1) - TEN_SECONDS;
        assertNull(next());
        assertEquals(List.of(), memory.findings(), "not yet");
        assertNull(next());
        final Finding expected = new Finding(
                FindingCode.KEY_FILE,
                "",
                "unencrypted packets have been accepted for more than a day",
                "remove plain from the key files when all nodes have a key");
        assertEquals(List.of(expected), memory.findings());
        Files.writeString(file, SECOND);
        assertNotNull(next());
        assertNull(next());
        assertEquals(List.of(), memory.findings(), "it is removed");
    }
}

package io.gossip.core.shell.counters;

import io.gossip.CountersFileException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** A file that already has the name of a new one. */
final class FormerFile {
    private static final long LOOK_MS = 50;

    private FormerFile() {}

    /**
     * Returns at once but for one case: the process is not found, which need not mean anything, and its last copy is fresh. Then it
     * waits for the next copy, for as long as that may take.
     *
     * @param nowMs the present, epoch milliseconds
     * @throws CountersFileException when there is one that is no counters file, or of a process that is alive
     */
    static void requireReplaceable(final Path path, final long nowMs) {
        if (Files.exists(path)) {
            final CountersReading found = CountersReading.read(path);
            if (found.process().isAlive() || (found.isAlive(nowMs) && isCopiedAgain(path, found, nowMs))) {
                throw new CountersFileException("counters file is in use, countersFile='" + path + "' nodeId="
                        + found.node() + " pid=" + found.process().pid());
            }
        }
    }

    private static boolean isCopiedAgain(final Path path, final CountersReading found, final long startMs) {
        boolean isInterrupted = false;
        boolean isCopied = false;
        for (long nowMs = startMs; found.isAlive(nowMs) && !isCopied; nowMs += LOOK_MS) {
            try {
                TimeUnit.MILLISECONDS.sleep(LOOK_MS);
            } catch (final InterruptedException e) {
                isInterrupted = true;
            }
            isCopied = Files.exists(path) && CountersReading.read(path).heartbeatMs() != found.heartbeatMs();
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
        return isCopied;
    }
}

package io.gossip.core.shell.counters;

import io.gossip.CountersFileException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Checks whether an existing counters file may be replaced. */
final class FormerFile {
    private static final long POLL_MS = 50;

    private FormerFile() {}

    /**
     * Rejects a file that is in use. If its heartbeat is recent but its process is not visible, as from another container, this
     * waits for the next heartbeat or until the last one is stale.
     *
     * @param nowMs the current time in epoch milliseconds
     * @throws CountersFileException if the file is not a counters file, or its process is alive
     */
    static void requireReplaceable(final Path path, final long nowMs) {
        if (Files.exists(path)) {
            final CountersReading found = CountersReading.read(path);
            if (found.process().isAlive() || (found.isAlive(nowMs) && hasNewHeartbeat(path, found, nowMs))) {
                throw new CountersFileException("counters file is in use, countersFile='" + path + "' nodeId="
                        + found.node() + " pid=" + found.process().pid());
            }
        }
    }

    private static boolean hasNewHeartbeat(final Path path, final CountersReading found, final long startMs) {
        boolean isInterrupted = false;
        boolean hasChanged = false;
        for (long nowMs = startMs; found.isAlive(nowMs) && !hasChanged; nowMs += POLL_MS) {
            try {
                TimeUnit.MILLISECONDS.sleep(POLL_MS);
            } catch (final InterruptedException e) {
                isInterrupted = true;
            }
            hasChanged = Files.exists(path) && CountersReading.read(path).heartbeatMs() != found.heartbeatMs();
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
        return hasChanged;
    }
}

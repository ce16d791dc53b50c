package io.gossip.core.shell.counters;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * A process of this machine, told from a later one with the same number.
 *
 * @param pid its number
 * @param startMs epoch milliseconds of its start, 0 where the system does not tell
 * @param space where that number counts: of the containers on a machine each may have its own process 7. 0 where it is not known
 */
public record FileOwner(long pid, long startMs, long space) {
    /** Linux tells it as {@code pid:[4026531836]}. */
    private static final Path SPACE = Path.of("/proc/self/ns/pid");

    /**
     * Linux tells starts by the clock as it is now, in whole seconds: correcting the clock by a millisecond can move them by a second. The own
     * start stays as this process saw it first, and has to match: in a container the next process may get the same number a moment later.
     */
    private static final long SAME_START_MS = 2_000;

    /** Other systems have but one. */
    private static final long ONLY_SPACE = 1;

    /** {@return this process} */
    static FileOwner present() {
        final ProcessHandle process = ProcessHandle.current();
        return new FileOwner(process.pid(), startMs(process), presentSpace());
    }

    private static long startMs(final ProcessHandle process) {
        return process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
    }

    private static long presentSpace() {
        if (!Files.isSymbolicLink(SPACE)) {
            return ONLY_SPACE;
        }
        try {
            final String link = Files.readSymbolicLink(SPACE).toString();
            return Long.parseLong(link, link.indexOf('[') + 1, link.indexOf(']'), 10);
        } catch (final IOException | IndexOutOfBoundsException | NumberFormatException e) {
            return 0;
        }
    }

    /** {@return whether it is found; a frozen one is} If not, {@link #isGone} tells whether that means anything. */
    public boolean isAlive() {
        final Optional<ProcessHandle> found = find();
        if (found.isEmpty()) {
            return false;
        }
        final long foundStartMs = startMs(found.get());
        final long differenceMs = pid == ProcessHandle.current().pid() ? 0 : SAME_START_MS;
        return startMs == 0 || foundStartMs == 0 || Math.abs(foundStartMs - startMs) <= differenceMs;
    }

    private Optional<ProcessHandle> find() {
        return ProcessHandle.of(pid).filter(ProcessHandle::isAlive);
    }

    /**
     * {@return whether it has ended for certain} It may be there and not be found: in another container, or when the clock was set,
     * since the system tells starts by the clock as it is now.
     */
    boolean isGone() {
        return space != 0 && space == presentSpace() && find().isEmpty();
    }
}

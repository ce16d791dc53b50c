package io.gossip.cli.control;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Held while a socket is made or removed, so that nobody removes a new agent's socket in the belief that it is a dead
 * one's. The operating system lets go of it when its holder dies.
 */
final class DirectoryLock {
    /** Ours is the only kind of holder, and holds it for milliseconds. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /** File locks are the process's, not the thread's. */
    private static final ReentrantLock THREADS = new ReentrantLock();

    private DirectoryLock() {}

    /** What is done under the lock. */
    @FunctionalInterface
    interface Action<T> {
        T run() throws IOException;
    }

    /**
     * @param directory where the lock is
     * @param action runs while no other process and no other thread holds it
     * @param <T> type of the result
     * @return what the action returns
     * @throws ControlException when another process keeps the lock
     */
    static <T> T holding(final Path directory, final Action<T> action) throws IOException {
        THREADS.lock();
        try (FileChannel file = open(directory.resolve(".lock"))) {
            acquire(file, directory);
            return action.run();
        } finally {
            THREADS.unlock();
        }
    }

    private static FileChannel open(final Path file) throws IOException {
        try {
            OwnerOnly.createFile(file);
        } catch (final FileAlreadyExistsException e) {
            // An earlier holder has created it.
        }
        return FileChannel.open(file, StandardOpenOption.WRITE);
    }

    /** The lock goes with its file. */
    private static void acquire(final FileChannel file, final Path directory) throws IOException {
        final long deadlineNs = System.nanoTime() + PATIENCE.toNanos();
        while (file.tryLock() == null) {
            if (System.nanoTime() - deadlineNs >= 0) {
                throw new ControlException("another process holds the lock, directory='" + directory + "'");
            }
            LockSupport.parkNanos(RETRY_NS);
        }
    }
}

package io.gossip.store.file;

import io.gossip.spi.Arguments;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A file that has one holder on this machine, who keeps it until {@link #close} or the end of the process, however that ends. Any
 * thread.
 *
 * <p>Between processes the operating system's lock decides. Within one that lock is not enough: on POSIX a process loses it as soon
 * as any part of it closes the file, so who comes second must not even open it. Holders therefore take a name first, in the system
 * properties: all class loaders share those, which a static field of this class would not.
 */
public final class ProcessLock implements AutoCloseable {
    private static final String PREFIX = "io.gossip.lock:";

    /** Of holders here that took no name: a release before this class, or one whose properties were replaced. */
    private static final Map<String, FileChannel> UNCLOSED = new ConcurrentHashMap<>();

    private final String name;
    private final Properties names;
    private final FileChannel channel;

    private ProcessLock(final String name, final Properties names, final FileChannel channel) {
        this.name = name;
        this.names = names;
        this.channel = channel;
    }

    /**
     * Takes a file for this process, without waiting.
     *
     * @param file made if need be; nobody else opens it. Its folder is there
     * @return null when somebody has it, in this process or another
     * @throws IOException when it cannot be opened or locked
     */
    public static ProcessLock tryTake(final Path file) throws IOException {
        final String name = nameOf(file);
        final Properties names = System.getProperties();
        if (names.putIfAbsent(name, "taken") != null) {
            return null;
        }
        FileChannel locked = null;
        try {
            locked = isLockedWithoutName(name) ? null : lockOrNull(file, name);
            return locked == null ? null : new ProcessLock(name, names, locked);
        } finally {
            if (locked == null) {
                names.remove(name);
            }
        }
    }

    /** The same for each way to the folder. */
    private static String nameOf(final Path file) throws IOException {
        final Path absolute = Arguments.notNull(file, "file").toAbsolutePath();
        return PREFIX
                + absolute.getParent()
                        .toRealPath()
                        .resolve(absolute.getFileName())
                        .toUri();
    }

    private static boolean isLockedWithoutName(final String name) throws IOException {
        final FileChannel before = UNCLOSED.get(name);
        if (before == null) {
            return false;
        }
        try {
            before.tryLock();
        } catch (final OverlappingFileLockException e) {
            return true;
        }
        UNCLOSED.remove(name);
        before.close();
        return false;
    }

    private static FileChannel lockOrNull(final Path file, final String name) throws IOException {
        final FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        boolean isKept = false;
        try {
            isKept = channel.tryLock() != null;
            return isKept ? channel : null;
        } catch (final OverlappingFileLockException e) {
            isKept = true; // to close it would take the holder's lock away
            UNCLOSED.put(name, channel);
            return null;
        } finally {
            if (!isKept) {
                channel.close();
            }
        }
    }

    /**
     * Tells why {@link #tryTake} gave nothing.
     *
     * @param file the same
     * @return whether this process has it
     * @throws IOException when its folder is gone
     */
    public static boolean isTakenHere(final Path file) throws IOException {
        final String name = nameOf(file);
        return System.getProperties().containsKey(name) || UNCLOSED.containsKey(name);
    }

    /** Lets go of the file, which stays. Idempotent. */
    @Override
    public synchronized void close() {
        if (!channel.isOpen()) {
            return; // the name may be another's by now
        }
        try {
            channel.close();
        } catch (final IOException e) {
            // Nothing was written: it is closed all the same.
        }
        names.remove(name);
        System.getProperties().remove(name); // somebody may have replaced them by a copy
    }
}

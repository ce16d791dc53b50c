package io.gossip.store.journal;

import io.gossip.Generation;
import io.gossip.JournalException;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.StoreLimits;
import io.gossip.spi.Arguments;
import io.gossip.store.ChunkSource;
import io.gossip.store.SelfWriter;
import io.gossip.store.file.ProcessLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.random.RandomGenerator;

/**
 * The durable memory of one node. Opened once, then written to by one thread at a time; each call returns when what it
 * wrote is on disk, and throws when it is not. After a failure it may be called again: it begins a new file then, since
 * nobody knows what became of the end of the one before.
 *
 * <p><b>Invariants</b>
 *
 * <ol>
 *   <li>A counter is in its own file, forced, before {@link #reserve} returns, and in the other too when that is sound or
 *       {@link #write} has returned; what counts is the higher of both. For the first there is room on a full disk, once
 *       {@link #keepSpare} has returned.
 *   <li>The name of a file always leads to a whole one: those that are rewritten are written beside it, forced, renamed.
 *   <li>Behind the last forced record there is at most one more, whole or cut off.
 *   <li>What a file adds up to is a state that was visible in the node, in a life that had begun.
 * </ol>
 */
public final class Journal implements AutoCloseable {
    private static final String NOT_OURS = "; choose a directory that this process can write to";

    private final Path directory;
    private final LockedDisk disk;
    private final Queue<String> warnings = new ArrayDeque<>();
    private final CounterFile counters;
    private final StateLog log;
    private final Recovered recovered;
    private long counter;

    private Journal(
            final Path directory,
            final JournalOwner owner,
            final Disk unlocked,
            final RandomGenerator random,
            final ProcessLock lock)
            throws IOException {
        this.directory = directory;
        this.disk = new LockedDisk(unlocked, directory, lock, warnings);
        final JournalState state = JournalReader.read(disk, directory.resolve(JournalDescriptor.STATE_FILE), owner);
        final JournalState newest = JournalReader.read(disk, directory.resolve(JournalDescriptor.COUNTER_FILE), owner);
        counter = Math.max(state.counter(), newest.counter());
        recovered = new Recovered(owner, directory, counter, state.values(), state.timesLeft(), state.peers());
        warnings.addAll(DataLoss.report(disk, directory, state, newest));
        log = new StateLog(recovered, state.havePeersLeft(), disk, random, warnings);
        log.reserveNumbers(state.numberBlock());
        counters = new CounterFile(directory, owner, disk, random);
    }

    /**
     * Opens a directory, made if need be, for one node. Its files stay as they are until the first {@link #reserve}.
     *
     * @param directory of this node alone
     * @param owner whose it is
     * @param random salts files
     * @return the journal
     * @throws JournalException when the directory is in use, another's, damaged, or cannot be used; nothing is kept open
     */
    public static Journal open(final Path directory, final JournalOwner owner, final RandomGenerator random) {
        return open(directory, owner, random, Disk.REAL);
    }

    static Journal open(final Path directory, final JournalOwner owner, final RandomGenerator random, final Disk disk) {
        Arguments.notNull(directory, "durableDirectory");
        Arguments.notNull(owner, "owner");
        Arguments.notNull(random, "random");
        final Path absolute = directory.toAbsolutePath();
        final Disk able = make(disk, absolute);
        final ProcessLock lock = lock(absolute);
        boolean isOpen = false;
        try {
            final Journal journal = new Journal(absolute, owner, able, random, lock);
            isOpen = true;
            return journal;
        } catch (final IOException e) {
            throw new JournalException("cannot lock durable directory, path=" + absolute + " cause=" + e + NOT_OURS, e);
        } finally {
            if (!isOpen) {
                lock.close();
            }
        }
    }

    /** @return the disk, as far as it goes there */
    private static Disk make(final Disk disk, final Path directory) {
        try {
            final Path present = Files.isDirectory(directory) ? directory : presentAbove(directory);
            Files.createDirectories(directory);
            if (!present.equals(directory)
                    && directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                // What nodes say of themselves is for no other user of this machine. One that was there is its owner's
                // business.
                Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
            }
            final Disk able = DiskWithoutDirectorySync.wrapIfNeeded(directory, disk);
            // Each new name is in the directory above it.
            for (Path made = directory; !made.equals(present); made = made.getParent()) {
                able.forceDirectory(made.getParent());
            }
            return able;
        } catch (final IOException e) {
            throw new JournalException(
                    "cannot create durable directory, durableDirectory=" + directory + " cause=" + e + NOT_OURS, e);
        }
    }

    private static ProcessLock lock(final Path directory) {
        final Path path = directory.resolve(JournalDescriptor.LOCK_FILE);
        try {
            final ProcessLock lock = ProcessLock.tryTake(path);
            if (lock == null) {
                throw new JournalException("durable directory is in use "
                        + (ProcessLock.isTakenHere(path) ? "in this process" : "by another process")
                        + ", durableDirectory=" + directory);
            }
            return lock;
        } catch (final IOException e) {
            throw new JournalException("cannot lock durable directory, path=" + path + " cause=" + e + NOT_OURS, e);
        }
    }

    private static Path presentAbove(final Path directory) {
        Path above = directory.getParent();
        while (above.getParent() != null && !Files.isDirectory(above)) {
            above = above.getParent();
        }
        return above;
    }

    /** @return what was in the directory when it was opened; without the values once there is an {@link #image} of them */
    public Recovered recovered() {
        return recovered;
    }

    /** @return the highest counter noted, 0 when there is none */
    public long counter() {
        return counter;
    }

    /**
     * Notes the counter of a life that is going to begin.
     *
     * @param next above {@link #counter}; otherwise nothing is done
     * @throws JournalException when it is not on disk: the life must not begin
     */
    public void reserve(final long next) {
        try {
            reserveInBoth(next);
        } catch (final JournalException e) {
            if (counter < next) {
                throw e;
            }
            // One file is enough, and a full disk has no room for the other: the next write makes that anew.
        }
    }

    /** @throws JournalException also when it is in its own file, and not in the other */
    void reserveInBoth(final long next) {
        if (next <= counter) {
            return;
        }
        writeCounter(next);
        counter = next;
        try {
            log.raiseCounter(next);
        } catch (final IOException e) {
            throw cannotWrite(JournalDescriptor.STATE_FILE, e);
        }
    }

    private void writeCounter(final long next) {
        try {
            counters.write(next);
        } catch (final IOException e) {
            throw new JournalException(
                    "cannot write journal, path=" + directory.resolve(JournalDescriptor.COUNTER_FILE) + " counter="
                            + next + " cause=" + e,
                    e);
        }
    }

    private JournalException cannotWrite(final String file, final IOException cause) {
        return new JournalException("cannot write journal, path=" + directory.resolve(file) + " cause=" + cause, cause);
    }

    /**
     * Makes what lets the next life begin on a full disk, unless it is there.
     *
     * @throws JournalException when there is no room for it now
     */
    public void keepSpare() {
        try {
            counters.keepSpare();
        } catch (final IOException e) {
            throw cannotWrite(JournalDescriptor.SPARE_FILE, e);
        }
    }

    /**
     * The state that a store is opened with: what was recovered, as the first writes of a new life.
     *
     * @param life whose counter is reserved
     * @param limits of the store
     * @return writes 1 to n, complete
     * @throws JournalException when what was recovered exceeds the limits; the message names the key
     */
    public ChunkSource image(final Generation life, final StoreLimits limits) {
        final ChunkSource image = recovered.image(life, limits);
        log.onRestored(life, image.toVersion());
        recovered.values().clear(); // they may be large, and from here on the store has them
        return image;
    }

    /**
     * Writes what changed since the last time. Only {@link #verify} notices a file that was deleted meanwhile.
     *
     * @param self this node's record, the same in each call
     * @param nowNs in the time by which values expire
     * @param peers an immutable map of the addresses to ask at the next start, with their members; none keeps those of before
     * @return whether there was anything to write
     * @throws JournalException when it is not on disk
     */
    public boolean write(final SelfWriter self, final long nowNs, final Map<NodeAddress, Optional<NodeId>> peers) {
        try {
            log.peers(peers);
            return log.write(self, nowNs, counter, false);
        } catch (final IOException e) {
            throw cannotWrite(JournalDescriptor.STATE_FILE, e);
        }
    }

    /**
     * Prepares the file for a clean stop: saves the exact times to live, and marks the last append as complete. More writes may follow.
     *
     * @throws JournalException if that is not on disk
     */
    public void checkpoint(final SelfWriter self, final long nowNs) {
        try {
            log.write(self, nowNs, counter, true);
            log.seal(counter);
        } catch (final IOException e) {
            throw cannotWrite(JournalDescriptor.STATE_FILE, e);
        }
    }

    /**
     * Ensures that the next start would find what was written. Files that another program has deleted or replaced are written again.
     *
     * @throws JournalException if that fails, or the directory is no longer this node's
     */
    public void verify(final SelfWriter self, final long nowNs) {
        try {
            disk.checkLock();
            if (!log.isInPlace()) {
                log.write(self, nowNs, counter, false);
            }
        } catch (final IOException e) {
            throw cannotWrite(JournalDescriptor.STATE_FILE, e);
        }
        if (!counters.isInPlace()) {
            writeCounter(counter);
        }
    }

    /** Removes and returns the oldest warning of lost data or files, or null. The caller logs it. */
    public String pollWarning() {
        return warnings.poll();
    }

    /** @return addresses to ask at the next start, each with its member if that is known; any thread */
    public Map<NodeAddress, Optional<NodeId>> peers() {
        return log.peers();
    }

    /** Returns the highest reserved block of the messenger's sequence numbers, or 0. */
    public long numberBlock() {
        return log.numberBlock();
    }

    /** Raises the {@link #numberBlock} with the next write. */
    public void reserveNumbers(final long block) {
        log.reserveNumbers(block);
    }

    /** Notes for the next write that all {@link #peers} have left. They are kept, because they may return. */
    public void markPeersLeft() {
        log.markPeersLeft();
    }

    /** Returns whether all {@link #peers} have left, and no member has been written since. Any thread. */
    public boolean havePeersLeft() {
        return log.havePeersLeft();
    }

    /** @return times the file was written anew */
    public long rewriteCount() {
        return log.rewriteCount();
    }

    /** Lets go of the directory; writes nothing. */
    @Override
    public void close() {
        log.close();
        disk.unlock();
    }
}

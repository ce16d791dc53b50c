package io.gossip.store.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A real directory, together with a model of what has reached the disk. {@link #losePower} keeps an arbitrary subset of the unforced pages
 * and of the unforced changes of names. They stay unforced when only the process is killed.
 */
final class PowerLossDisk implements Disk {
    private final Path directory;
    private final SplittableRandom random;
    private final int pageLength;
    private final Map<Path, Inode> names = new TreeMap<>();
    private final Map<Path, Inode> forcedNames = new TreeMap<>();
    private final List<Consumer<Map<Path, Inode>>> unforcedChanges = new ArrayList<>();
    private int callsUntilCrash = -1;
    private long rewrittenLength;

    private static final class Inode {
        byte[] forced = {};
        byte[] written = {};
    }

    PowerLossDisk(final Path directory, final SplittableRandom random) {
        this.directory = directory;
        this.random = random;
        // With tiny pages, short records are torn too.
        this.pageLength = List.of(16, 512, 4096).get(random.nextInt(3));
    }

    /** Makes the call after that many throw a {@link ScriptedDisk.Crash}, or none if the number is negative. */
    void crashAfter(final int calls) {
        callsUntilCrash = calls;
    }

    /** Returns the length that the state file had when it got its name. */
    long rewrittenLength() {
        return rewrittenLength;
    }

    private void onCall() {
        if (callsUntilCrash-- == 0) {
            throw new ScriptedDisk.Crash();
        }
    }

    private void change(final Consumer<Map<Path, Inode>> change) {
        change.accept(names);
        unforcedChanges.add(change);
    }

    @Override
    public FileChannel open(final Path path, final OpenOption... options) throws IOException {
        onCall();
        if (List.of(options).contains(StandardOpenOption.CREATE)) {
            final Inode created = new Inode();
            change(all -> all.put(path, created));
        }
        return new Channel(REAL.open(path, options), names.get(path));
    }

    @Override
    public void replace(final Path from, final Path to) throws IOException {
        onCall();
        // Renaming over a file would make ext4 flush it, which only takes time here.
        REAL.delete(to);
        REAL.replace(from, to);
        final Inode moved = names.get(from);
        change(all -> {
            all.remove(from);
            all.put(to, moved);
        });
        if (to.endsWith(JournalDescriptor.STATE_FILE)) {
            rewrittenLength = moved.written.length;
        }
    }

    @Override
    public void link(final Path file, final Path name) throws IOException {
        onCall();
        REAL.link(file, name);
        final Inode linked = names.get(file);
        change(all -> all.put(name, linked));
    }

    @Override
    public void delete(final Path path) throws IOException {
        onCall();
        REAL.delete(path);
        change(all -> all.remove(path));
    }

    @Override
    public void forceDirectory(final Path ignored) {
        onCall();
        unforcedChanges.forEach(change -> change.accept(forcedNames));
        unforcedChanges.clear();
    }

    /** Replaces the real files by ones that a loss of power could leave. */
    void losePower() throws IOException {
        for (final Path path : names.keySet()) {
            Files.delete(path);
        }
        unforcedChanges.removeIf(change -> random.nextBoolean());
        forceDirectory(directory);
        names.clear();
        names.putAll(forcedNames);
        final Map<Inode, Path> restored = new HashMap<>();
        for (final Map.Entry<Path, Inode> name : names.entrySet()) {
            final Inode inode = name.getValue();
            final Path other = restored.putIfAbsent(inode, name.getKey());
            if (other != null) {
                Files.createLink(name.getKey(), other);
            } else {
                inode.forced = survivingBytes(inode);
                inode.written = inode.forced;
                Files.write(name.getKey(), inode.forced);
            }
        }
    }

    private byte[] survivingBytes(final Inode inode) {
        final int most = inode.written.length;
        final byte[] bytes = new byte[random.nextBoolean() ? most : random.nextInt(inode.forced.length, most + 1)];
        if (random.nextBoolean()) {
            random.nextBytes(bytes); // the former content of newly allocated blocks
        }
        System.arraycopy(inode.forced, 0, bytes, 0, inode.forced.length);
        final double share = random.nextDouble();
        for (int page = 0; page < bytes.length; page += pageLength) {
            if (random.nextDouble() < share) {
                System.arraycopy(inode.written, page, bytes, page, Math.min(pageLength, bytes.length - page));
            }
        }
        return bytes;
    }

    private final class Channel extends ForwardingChannel {
        private final Inode inode;

        Channel(final FileChannel target, final Inode inode) {
            super(target);
            this.inode = inode;
        }

        /** Some writes are short, so that a crash can fall into the middle of a record. */
        @Override
        public int write(final ByteBuffer from, final long position) throws IOException {
            onCall();
            final int wanted = random.nextInt(4) == 0 ? 1 + random.nextInt(from.remaining()) : from.remaining();
            final int length = super.write(from.slice(from.position(), wanted), position);
            inode.written = Arrays.copyOf(inode.written, Math.max(inode.written.length, (int) position + length));
            from.get(inode.written, (int) position, length);
            return length;
        }

        @Override
        public void force(final boolean metaData) {
            onCall();
            inode.forced = inode.written;
        }
    }
}

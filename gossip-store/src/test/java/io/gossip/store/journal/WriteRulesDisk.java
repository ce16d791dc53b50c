package io.gossip.store.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Records the writes of one process that would lose data only if the power failed at the wrong moment. After a failed force, the system may
 * drop the unwritten pages and let the next force succeed, so the file must not be written again. And a torn write of the current counter file
 * would lose the generation.
 */
final class WriteRulesDisk implements Disk {
    private final Disk disk;
    private final Map<Path, Inode> files = new HashMap<>();
    private final List<String> violations = new ArrayList<>();

    private static final class Inode {
        Path name;
        boolean hasForceFailed;

        Inode(final Path name) {
            this.name = name;
        }
    }

    WriteRulesDisk(final Disk disk) {
        this.disk = disk;
    }

    List<String> violations() {
        return violations;
    }

    @Override
    public FileChannel open(final Path path, final OpenOption... options) throws IOException {
        if (List.of(options).contains(StandardOpenOption.TRUNCATE_EXISTING)) {
            files.remove(path);
        }
        final Inode file = files.computeIfAbsent(path, Inode::new);
        return new ForwardingChannel(disk.open(path, options)) {
            @Override
            public int write(final ByteBuffer from, final long position) throws IOException {
                checkWrite(file);
                return super.write(from, position);
            }

            @Override
            public void force(final boolean metaData) throws IOException {
                try {
                    super.force(metaData);
                } catch (final IOException e) {
                    file.hasForceFailed = true;
                    throw e;
                }
            }
        };
    }

    private void checkWrite(final Inode file) throws IOException {
        if (file.hasForceFailed) {
            violations.add("a write after a failed force, path=" + file.name);
        }
        final Path counter = file.name.resolveSibling(JournalDescriptor.COUNTER_FILE);
        if (Files.exists(counter) && Files.isSameFile(file.name, counter)) {
            violations.add("a write to the current counter file, path=" + file.name);
        }
    }

    @Override
    public void replace(final Path from, final Path to) throws IOException {
        disk.replace(from, to);
        final Inode moved = files.remove(from);
        files.remove(to);
        if (moved != null) {
            moved.name = to;
            files.put(to, moved);
        }
    }

    @Override
    public void link(final Path file, final Path name) throws IOException {
        disk.link(file, name);
    }

    @Override
    public void forceDirectory(final Path directory) throws IOException {
        disk.forceDirectory(directory);
    }
}

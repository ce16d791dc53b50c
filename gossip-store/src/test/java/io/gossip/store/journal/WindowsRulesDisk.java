package io.gossip.store.journal;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Enforces the rule of Windows that an open file may be renamed, but not replaced. */
final class WindowsRulesDisk implements Disk {
    private final Disk disk;
    private final Map<FileChannel, Path> openFiles = new HashMap<>();

    WindowsRulesDisk(final Disk disk) {
        this.disk = disk;
    }

    @Override
    public FileChannel open(final Path path, final OpenOption... options) throws IOException {
        final FileChannel channel = disk.open(path, options);
        openFiles.put(channel, path);
        return channel;
    }

    @Override
    public void replace(final Path from, final Path to) throws IOException {
        openFiles.keySet().removeIf(channel -> !channel.isOpen());
        if (openFiles.containsValue(to)) {
            throw new AccessDeniedException(from.toString(), to.toString(), "the target is open");
        }
        disk.replace(from, to);
        openFiles.replaceAll((channel, path) -> path.equals(from) ? to : path);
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

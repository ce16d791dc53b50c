package io.gossip.cli.control;

import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * A socket that listens, and its file, which others may remove or put another one's in its place.
 *
 * @param path of the file
 * @param identity of the file, the same for as long as it is this one
 * @param channel listens
 */
record BoundSocket(Path path, Object identity, ServerSocketChannel channel) {
    static BoundSocket of(final Path path, final ServerSocketChannel channel) throws IOException {
        return new BoundSocket(path, identityOf(path), channel);
    }

    private static Object identityOf(final Path path) throws IOException {
        final BasicFileAttributes attributes =
                Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        // Windows has no file keys.
        return attributes.fileKey() == null ? attributes.creationTime() : attributes.fileKey();
    }

    /** Whether it listens, and the file is there and is this socket's. */
    boolean isThere() {
        try {
            return channel.isOpen() && identity.equals(identityOf(path));
        } catch (final IOException e) {
            return false;
        }
    }
}

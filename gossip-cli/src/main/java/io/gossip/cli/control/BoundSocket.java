package io.gossip.cli.control;

import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * A listening Unix domain socket, which can detect that its file has been removed or replaced.
 *
 * @param path the socket file
 * @param identity the file key at the time of binding
 * @param channel the listening channel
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

    /** Returns whether the channel is open and the path still refers to it. */
    boolean isThere() {
        try {
            return channel.isOpen() && identity.equals(identityOf(path));
        } catch (final IOException e) {
            return false;
        }
    }
}

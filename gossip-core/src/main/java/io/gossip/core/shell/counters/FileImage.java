package io.gossip.core.shell.counters;

import io.gossip.spi.file.Uninterrupted;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The contents of a counters file in memory. On POSIX file systems the file is mapped. Windows can neither delete nor replace a mapped
 * file, and Java cannot unmap one on demand, so elsewhere the changes are written through a channel. Not thread-safe.
 */
interface FileImage {
    /**
     * Returns the image of a file that has just been written.
     *
     * @param draft the open file, which the caller closes
     * @param content the bytes of the file
     * @param path the name that the file has by the first call of {@link #publish}
     */
    static FileImage of(final FileChannel draft, final ByteBuffer content, final Path path) throws IOException {
        if (isMappable(path)) {
            return new Mapped(draft.map(FileChannel.MapMode.READ_WRITE, 0, content.capacity())
                    .order(ByteOrder.nativeOrder()));
        }
        return new Copied(content, path);
    }

    static boolean isMappable(final Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    ByteBuffer buffer();

    /**
     * Makes a changed range visible to other processes.
     *
     * @throws UncheckedIOException if the file has been truncated or cannot be written
     */
    default void publish(final int offset, final int length) {}

    default void close() throws IOException {}

    /** A mapping, whose changes are visible at once. */
    record Mapped(ByteBuffer buffer) implements FileImage {}

    /** A private copy, whose changes are written to the file. */
    final class Copied implements FileImage {
        private final ByteBuffer buffer;
        private final Path path;
        private FileChannel channel;

        private Copied(final ByteBuffer content, final Path path) {
            // Ordered access needs a direct buffer.
            this.buffer = ByteBuffer.allocateDirect(content.capacity())
                    .order(ByteOrder.nativeOrder())
                    .put(0, content, 0, content.capacity());
            this.path = path;
        }

        @Override
        public ByteBuffer buffer() {
            return buffer;
        }

        @Override
        public void publish(final int offset, final int length) {
            try {
                Uninterrupted.call(() -> {
                    write(buffer.slice(offset, length), offset);
                    return null;
                });
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private void write(final ByteBuffer range, final int offset) throws IOException {
            if (channel == null || !channel.isOpen()) {
                channel = FileChannel.open(path, StandardOpenOption.WRITE);
            }
            if (channel.size() != buffer.capacity()) {
                throw new IOException("the counters file was truncated, path=" + path);
            }
            while (range.hasRemaining()) {
                channel.write(range, (long) offset + range.position());
            }
        }

        @Override
        public void close() throws IOException {
            if (channel != null) {
                channel.close();
            }
        }
    }
}

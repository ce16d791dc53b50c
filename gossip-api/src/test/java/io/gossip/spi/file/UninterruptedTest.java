package io.gossip.spi.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UninterruptedTest {
    @TempDir
    private Path folder;

    /** @param interrupts of the calling thread that come while the file is open */
    private int write(final int interrupts) throws IOException {
        final int[] left = {interrupts};
        return Uninterrupted.call(() -> {
            try (FileChannel channel =
                    FileChannel.open(folder.resolve("file"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                if (left[0]-- > 0) {
                    Thread.currentThread().interrupt();
                }
                return channel.write(ByteBuffer.wrap(new byte[] {1, 2, 3}));
            }
        });
    }

    @Test
    void shouldWriteAndStayInterruptedWheneverTheInterruptComes() throws IOException {
        assertEquals(3, write(0));
        assertFalse(Thread.interrupted());

        Thread.currentThread().interrupt();
        assertEquals(3, write(0));
        assertTrue(Thread.interrupted());

        assertEquals(3, write(2));
        assertTrue(Thread.interrupted());
        assertEquals(3, Files.size(folder.resolve("file")));
    }

    @Test
    void shouldStayInterruptedWhenTheCallFails() {
        Thread.currentThread().interrupt();
        assertThrows(
                NoSuchFileException.class,
                () -> Uninterrupted.call(() -> FileChannel.open(folder.resolve("none"), StandardOpenOption.READ)));
        assertTrue(Thread.interrupted());
    }
}

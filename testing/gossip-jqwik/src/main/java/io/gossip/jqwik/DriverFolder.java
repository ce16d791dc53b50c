package io.gossip.jqwik;

import java.io.IOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/**
 * A temporary folder for Aeron's media drivers, in shared memory if enough of it is free. A driver creates and deletes files in its duty
 * cycle, so a busy disk can block it until its images time out and packets are lost.
 */
@Target({ElementType.FIELD, ElementType.PARAMETER})
@Retention(RetentionPolicy.RUNTIME)
@TempDir(factory = DriverFolder.Factory.class)
public @interface DriverFolder {
    /** Falls back to the ordinary temporary folder, as on macOS or in a container with little shared memory. */
    final class Factory implements TempDirFactory {
        private static final Path SHARED_MEMORY = Path.of("/dev/shm");

        /** Leaves room for the drivers of all tests that run at the same time. */
        private static final long MIN_FREE_BYTES = 2L << 30;

        @Override
        public Path createTempDirectory(final AnnotatedElementContext element, final ExtensionContext extension)
                throws IOException {
            return Files.isWritable(SHARED_MEMORY) && SHARED_MEMORY.toFile().getUsableSpace() >= MIN_FREE_BYTES
                    ? Files.createTempDirectory(SHARED_MEMORY, "junit-")
                    : Files.createTempDirectory("junit-");
        }
    }
}

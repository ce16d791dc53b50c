package io.gossip.transport.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.jqwik.DriverFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who may look into the directory of a driver apart, packets among it, is for its umask to say. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
@Tag("platform")
class DriverRightsTest {
    @DriverFolder
    private Path folder;

    @ParameterizedTest
    @CsvSource({"077, rwx------", "027, rwxr-x---"})
    void shouldOpenItsDirectoryToWhomItsUmaskNames(final String umask, final String rights) throws IOException {
        assumeTrue(folder.getFileSystem().supportedFileAttributeViews().contains("posix"), "no rights here");
        final Path directory = folder.resolve("driver");
        try (DriverProcess driver = new DriverProcess(directory)) {
            driver.startWithUmask(umask);
            assertEquals(rights, PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)));
        }
    }
}

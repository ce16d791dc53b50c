package io.gossip.transport.aeron.driver;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("sets a system property")
class DriverContextsTest {
    private static final String PROPERTY = "aeron.image.liveness.timeout";

    private static Duration imageTimeout(final long freeMebibytes) {
        final DriverSettings settings =
                new DriverSettings(Optional.empty(), Path.of("unused"), 5_000, 1_000_000, DriverSettings.INVOKER);
        return Duration.ofNanos(
                DriverContexts.create(settings, freeMebibytes << 20).imageLivenessTimeoutNs());
    }

    @Test
    void shouldKeepImagesForTwoSecondsUnlessThePropertyIsSetAndSpaceIsAmple() {
        assertEquals(ofSeconds(2), imageTimeout(128));
        System.setProperty(PROPERTY, "15s");
        try {
            assertEquals(ofSeconds(15), imageTimeout(128));
            assertEquals(ofSeconds(2), imageTimeout(127));
        } finally {
            System.clearProperty(PROPERTY);
        }
    }
}

package io.gossip.transport.aeron.driver;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.MediaDriver;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.stream.Stream;
import org.agrona.concurrent.QueuedPipe;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Isolated("sets a system property")
class DriverContextsTest {
    private static final String PROPERTY = "aeron.image.liveness.timeout";
    private static final DriverSettings SETTINGS =
            new DriverSettings(Optional.empty(), Path.of("unused"), 5_000, 1_000_000, DriverSettings.INVOKER);

    private static Duration imageTimeout(final long freeMebibytes) {
        return Duration.ofNanos(
                DriverContexts.create(SETTINGS, freeMebibytes << 20).imageLivenessTimeoutNs());
    }

    /** Finds the factories by reflection, so that it notices a thread that a new version of Aeron adds. */
    @Test
    void shouldCreateOnlyDaemonThreads() throws ReflectiveOperationException {
        final MediaDriver.Context context = DriverContexts.create(SETTINGS, 0);
        final List<Method> getters = Stream.of(MediaDriver.Context.class.getMethods())
                .filter(method -> method.getReturnType() == ThreadFactory.class)
                .toList();

        assertFalse(getters.isEmpty());
        for (final Method getter : getters) {
            final ThreadFactory factory = (ThreadFactory) getter.invoke(context);
            assertTrue(factory != null && factory.newThread(() -> {}).isDaemon(), getter::getName);
        }
    }

    /** A driver whose agents share a thread hangs if more images end at once than a queue holds. */
    @ParameterizedTest
    @ValueSource(strings = {"nativeResourceAgentCommandQueue", "receiverCommandQueue", "senderCommandQueue"})
    void shouldHaveRoomForOneCommandPerCounter(final String name) throws ReflectiveOperationException {
        final MediaDriver.Context context = DriverContexts.create(SETTINGS, 0);
        final Method getter = MediaDriver.Context.class.getDeclaredMethod(name);
        getter.setAccessible(true);

        final QueuedPipe<?> queue = (QueuedPipe<?>) getter.invoke(context);

        assertEquals(context.counterValuesBufferLength() / CountersReader.COUNTER_LENGTH, queue.capacity());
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

package io.gossip.transport.aeron;

import io.gossip.InvalidValueException;
import io.gossip.spi.Arguments;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Which media driver, and how it is watched.
 *
 * @param aeronDirectory the directory of an external media driver. <p>Unless set, the transports of this process with equal driver
 *     settings share one of its own
 * @param embeddedDirectory where an embedded driver creates its directory. By default {@code /dev/shm}, or the temporary folder if
 *     that is missing
 * @param timeout how long a driver with its own threads may miss its heartbeat before it counts as dead. <p>1 s to 1 h
 * @param maxPark the longest pause between two polls when the node does not run the driver itself. A shorter pause lowers latency and
 *     costs more CPU. <p>1 µs to 100 ms. It also limits the pauses of an embedded driver in the threading mode SHARED
 * @param ipc whether nodes of the same driver communicate over IPC
 */
public record DriverConfig(
        Optional<Path> aeronDirectory,
        Optional<Path> embeddedDirectory,
        Duration timeout,
        Duration maxPark,
        boolean ipc) {
    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration MAX_TIMEOUT = Duration.ofHours(1);
    private static final Duration MIN_PARK = Duration.ofNanos(1_000);
    private static final Duration MAX_PARK = Duration.ofMillis(100);

    /** @throws InvalidValueException when a component is null or out of range, or both directories are given */
    public DriverConfig {
        Arguments.notNull(aeronDirectory, "aeronDirectory");
        Arguments.notNull(embeddedDirectory, "embeddedDirectory");
        if (aeronDirectory.isPresent() && embeddedDirectory.isPresent()) {
            throw new InvalidValueException("set only one of aeronDirectory and embeddedDirectory, aeronDirectory="
                    + aeronDirectory.get() + " embeddedDirectory=" + embeddedDirectory.get());
        }
        Arguments.inRange(timeout, MIN_TIMEOUT, MAX_TIMEOUT, "driverTimeout");
        Arguments.inRange(maxPark, MIN_PARK, MAX_PARK, "maxPark");
    }
}

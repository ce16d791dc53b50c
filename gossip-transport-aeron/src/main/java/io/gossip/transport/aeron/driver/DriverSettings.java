package io.gossip.transport.aeron.driver;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Selects a media driver. Transports with equal settings share an embedded one.
 *
 * @param external the directory of a driver that this transport does not run; empty for an embedded driver
 * @param parent the directory in which an embedded driver creates its own
 * @param timeoutMs how long the driver's heartbeat may be missing before it counts as dead
 * @param maxParkNs the longest pause of an embedded driver's shared thread
 * @param threadingMode the name of one of Aeron's threading modes, for an embedded driver
 */
public record DriverSettings(
        Optional<Path> external, Path parent, long timeoutMs, long maxParkNs, String threadingMode) {
    /** The threading mode in which the nodes' threads run the driver. */
    public static final String INVOKER = "INVOKER";

    /** {@return shared memory where the system offers it as files, otherwise the directory for temporary files} */
    public static Path defaultParent() {
        return DriverDirectory.defaultParent();
    }
}

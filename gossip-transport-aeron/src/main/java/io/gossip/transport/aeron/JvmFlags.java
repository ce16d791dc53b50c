package io.gossip.transport.aeron;

import io.gossip.spi.TransportException;
import org.agrona.DirectBuffer;

/** What Agrona's buffers need of the JVM. Looks without loading the classes that would fail. */
final class JvmFlags {
    private static final String PACKAGE = "jdk.internal.misc";
    private static final String PACKAGE_OF_AGRONA_1 = "sun.nio.ch";

    private JvmFlags() {}

    /**
     * Checks the flags. Agrona 2 needs one for its buffers. Agrona 1 needs another, and only for the selectors of a driver.
     *
     * @throws TransportException when a flag is missing, with the flag as it must be typed here
     */
    static void require(final boolean needsDriver) {
        final Module agrona = DirectBuffer.class.getModule();
        final String reader = agrona.isNamed() ? agrona.getName() : "ALL-UNNAMED";
        if (AeronVersions.hasAgrona2()) {
            if (!Object.class.getModule().isExported(PACKAGE, agrona)) {
                throw missing(reader);
            }
        } else if (needsDriver && !Object.class.getModule().isOpen(PACKAGE_OF_AGRONA_1, agrona)) {
            throw missing(PACKAGE_OF_AGRONA_1, reader);
        }
    }

    static TransportException missing(final String reader) {
        return missing(PACKAGE, reader);
    }

    private static TransportException missing(final String name, final String reader) {
        return new TransportException(
                "a JVM flag is missing, flag='--add-opens=java.base/" + name + "=" + reader + "'", null);
    }
}

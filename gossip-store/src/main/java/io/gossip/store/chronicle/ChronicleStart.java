package io.gossip.store.chronicle;

import net.openhft.chronicle.bytes.Bytes;

/**
 * Initialises Chronicle, which asks SLF4J for a logger. SLF4J's notice that it has no provider is turned off for that moment,
 * through its own setting. The JVM's warning about {@code sun.misc.Unsafe} and Chronicle's own output are left alone.
 */
final class ChronicleStart {
    private static final String SLF4J_VERBOSITY = "slf4j.internal.verbosity";

    private ChronicleStart() {}

    /** Returns null, or the reason why Chronicle cannot be initialised. */
    static String tryInitialise() {
        final String before = System.getProperty(SLF4J_VERBOSITY);
        if (before == null) {
            System.setProperty(SLF4J_VERBOSITY, "ERROR");
        }
        try {
            Bytes.allocateElasticOnHeap(Long.BYTES).releaseLast();
            return null;
        } catch (final LinkageError e) {
            return "cannot initialise Chronicle Bytes, java.version=" + System.getProperty("java.version") + " cause="
                    + e + " rootCause=" + e.getCause()
                    + ": if the JVM denies sun.misc.Unsafe, set --sun-misc-unsafe-memory-access=allow";
        } finally {
            if (before == null) {
                System.clearProperty(SLF4J_VERBOSITY);
            }
        }
    }
}

package io.gossip.spi;

import java.nio.ByteBuffer;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;

/**
 * Computes the addresses by which Agrona's own buffers copy from a {@link NioBuffer}. This needs the same JVM flag as those
 * buffers do, so the library itself never asks for an address.
 */
final class AgronaAddress {
    private static final String INTERNAL_PACKAGE = "jdk.internal.misc";

    private static volatile boolean hasAccess;

    private AgronaAddress() {}

    /** Returns the offset of a heap buffer's first byte in its array object, or the address of a direct buffer. */
    static long of(final ByteBuffer memory) {
        if (!hasAccess) {
            requireAccess();
        }
        if (memory.isDirect()) {
            return BufferUtil.address(memory);
        }
        if (!memory.hasArray()) {
            throw new UnsupportedOperationException("a read-only heap buffer has no address: copy it with getBytes");
        }
        return BufferUtil.ARRAY_BASE_OFFSET + memory.arrayOffset();
    }

    /** Checks first, because a class of Agrona that has failed to initialise stays unusable. */
    private static void requireAccess() {
        final Module agrona = DirectBuffer.class.getModule();
        if (!Object.class.getModule().isExported(INTERNAL_PACKAGE, agrona)) {
            throw new UnsupportedOperationException("a buffer's address needs the JVM flag --add-opens=java.base/"
                    + INTERNAL_PACKAGE + "=" + (agrona.isNamed() ? agrona.getName() : "ALL-UNNAMED")
                    + ": set it, or copy with getBytes");
        }
        hasAccess = true;
    }
}

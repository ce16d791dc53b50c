package io.gossip.core.wire;

import io.gossip.core.wire.sbe.PartDecoder;
import io.gossip.spi.NioBuffer;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Reassembles packets from datagram fragments. Each sender has one packet in progress, which its next packet replaces. At most
 * {@value #MAX_PARTS} fragments are kept for each of {@value #MAX_SENDERS} senders, and the oldest sender is evicted. Payload memory
 * is allocated only for received bytes. Protocol thread only.
 */
public final class PartAssembly {
    /** Maximum number of fragments of a packet. */
    public static final int MAX_PARTS = 128;

    /** Maximum length of a fragment, which fits the minimum IPv6 MTU of 1,280 bytes. */
    public static final int PART_LENGTH = 1_100;

    /** Maximum length of a fragmented packet. */
    public static final int MAX_LENGTH = MAX_PARTS * PART_LENGTH;

    private static final int MAX_SENDERS = 8;
    /** Longer than the transmission of any packet. */
    private static final long TIMEOUT_NS = 10_000_000_000L;

    private static final class Assembly {
        private final long number;
        private final byte[][] parts;
        private int missing;
        private int length;

        Assembly(final long number, final int count) {
            this.number = number;
            this.parts = new byte[count][];
            this.missing = count;
        }

        boolean isOf(final PartDecoder part) {
            return number == part.number() && parts.length == part.count();
        }

        void add(final int index, final PartDecoder part) {
            if (parts[index] == null) {
                parts[index] = new byte[part.bytesLength()];
                part.getBytes(parts[index], 0, parts[index].length);
                length += parts[index].length;
                missing--;
            }
        }

        byte[] toBytes() {
            final byte[] whole = new byte[length];
            int end = 0;
            for (final byte[] part : parts) {
                System.arraycopy(part, 0, whole, end, part.length);
                end += part.length;
            }
            return whole;
        }
    }

    private final Map<Long, Assembly> open = new LinkedHashMap<>();
    private long latestNs;

    /** Creates an empty reassembly buffer. */
    public PartAssembly() {}

    /**
     * Adds a fragment, and returns the packet if it is now complete, or else null.
     *
     * @param sender the id hash of a sender that the caller has accepted
     */
    public NioBuffer addOrNull(final long sender, final PartDecoder part, final long nowNs) {
        if (part.count() > MAX_PARTS || part.bytesLength() > PART_LENGTH) {
            return null;
        }
        latestNs = nowNs;
        Assembly assembly = open.get(sender);
        if (assembly == null || !assembly.isOf(part)) {
            open.remove(sender);
            if (open.size() == MAX_SENDERS) {
                open.remove(open.keySet().iterator().next());
            }
            assembly = new Assembly(part.number(), part.count());
            open.put(sender, assembly);
        }
        assembly.add(part.index(), part);
        if (assembly.missing > 0) {
            return null;
        }
        open.remove(sender);
        return NioBuffer.wrapping(assembly.toBytes());
    }

    /** Drops all incomplete packets if no fragment has arrived within the timeout. */
    public void dropStale(final long nowNs) {
        if (!open.isEmpty() && nowNs - latestNs > TIMEOUT_NS) {
            open.clear();
        }
    }
}

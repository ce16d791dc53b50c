package io.gossip.core.wire;

import io.gossip.core.pool.BufferPool;
import io.gossip.core.wire.sbe.PartDecoder;
import io.gossip.spi.NioBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Reassembles packets from datagram fragments. A sender may have several in progress, because the network can reorder them. At most
 * {@value #MAX_PARTS} fragments are kept for each of {@value #MAX_PACKETS} packets. Payload memory
 * is allocated only for received fragments, and is reused. Protocol thread only.
 */
public final class PartAssembly {
    /** Maximum number of fragments of a packet. */
    public static final int MAX_PARTS = 128;

    /** Maximum length of a fragment, which fits the minimum IPv6 MTU of 1,280 bytes. */
    public static final int PART_LENGTH = 1_100;

    /** Maximum length of a fragmented packet. */
    public static final int MAX_LENGTH = MAX_PARTS * PART_LENGTH;

    private static final int MAX_PACKETS = 8;
    /** Longer than the transmission of any packet. */
    private static final long TIMEOUT_NS = 10_000_000_000L;

    /** The fragments of one packet. Unused while none is missing. */
    private final class Assembly {
        private final NioBuffer[] parts = new NioBuffer[MAX_PARTS];
        private final int[] lengths = new int[MAX_PARTS];
        private long sender;
        private long number;
        private int count;
        private int missing;
        private int length;

        void begin(final long from, final PartDecoder part) {
            releaseParts();
            sender = from;
            number = part.number();
            count = part.count();
            missing = count;
            length = 0;
        }

        boolean isOf(final long from, final PartDecoder part) {
            return missing > 0 && sender == from && number == part.number() && count == part.count();
        }

        void add(final int index, final PartDecoder part) {
            if (parts[index] == null) {
                parts[index] = pool.take(part.bytesLength());
                lengths[index] = part.bytesLength();
                part.getBytes(parts[index].byteArray(), 0, lengths[index]);
                length += lengths[index];
                missing--;
            }
        }

        void moveTo(final NioBuffer whole) {
            int end = 0;
            for (int i = 0; i < count; i++) {
                whole.putBytes(end, parts[i], 0, lengths[i]);
                end += lengths[i];
            }
            releaseParts();
        }

        private void releaseParts() {
            for (int i = 0; i < count; i++) {
                if (parts[i] != null) {
                    pool.giveBack(parts[i]);
                    parts[i] = null;
                }
            }
        }
    }

    /** In the order in which their packets began. */
    private final List<Assembly> assemblies = new ArrayList<>();

    private final BufferPool pool = new BufferPool();
    private final NioBuffer packet = NioBuffer.allocate(0);
    private long latestNs;

    /** Creates an empty reassembly buffer. */
    public PartAssembly() {}

    /**
     * Adds a fragment, and returns the packet if it is now complete, or else null. The packet is valid until the next call, so the
     * caller must not add the fragments that it may contain.
     *
     * @param sender the id hash of a sender that the caller has accepted
     */
    public NioBuffer addOrNull(final long sender, final PartDecoder part, final long nowNs) {
        if (part.count() > MAX_PARTS || part.bytesLength() > PART_LENGTH) {
            return null;
        }
        latestNs = nowNs;
        final Assembly assembly = assemblyFor(sender, part);
        if (!assembly.isOf(sender, part)) {
            assemblies.remove(assembly);
            assemblies.add(assembly);
            assembly.begin(sender, part);
        }
        assembly.add(part.index(), part);
        if (assembly.missing > 0) {
            return null;
        }
        final NioBuffer whole = pool.take(assembly.length);
        assembly.moveTo(whole);
        packet.wrap(whole, 0, assembly.length);
        pool.giveBack(whole); // only the next call can take it again
        return packet;
    }

    /** Returns the fragment's packet if it is in progress, or else an unused assembly, or else one to evict. */
    private Assembly assemblyFor(final long sender, final PartDecoder part) {
        Assembly unused = null;
        for (int i = 0; i < assemblies.size(); i++) {
            final Assembly assembly = assemblies.get(i);
            if (assembly.missing == 0) {
                unused = assembly;
            } else if (assembly.isOf(sender, part)) {
                return assembly;
            }
        }
        if (unused != null) {
            return unused;
        }
        return assemblies.size() < MAX_PACKETS ? new Assembly() : victimFor(sender);
    }

    /** Returns the oldest packet whose sender has begun or now begins a later one, or else the oldest of all. */
    private Assembly victimFor(final long sender) {
        for (int i = 0; i < assemblies.size(); i++) {
            final Assembly older = assemblies.get(i);
            boolean hasSuccessor = older.sender == sender;
            for (int j = i + 1; j < assemblies.size(); j++) {
                hasSuccessor |= assemblies.get(j).sender == older.sender;
            }
            if (hasSuccessor) {
                return older;
            }
        }
        return assemblies.get(0);
    }

    /** Drops all incomplete packets and all memory if no fragment has arrived within the timeout. */
    public void dropStale(final long nowNs) {
        if (!assemblies.isEmpty() && nowNs - latestNs > TIMEOUT_NS) {
            assemblies.clear();
            pool.trimTo(0);
            packet.wrap(new byte[0]);
        }
    }
}

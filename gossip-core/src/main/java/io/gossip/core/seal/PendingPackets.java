package io.gossip.core.seal;

import io.gossip.NodeAddress;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Packets of runs that have still to show that they are no replay, kept until then: few of each run, of few runs, the oldest of which give way. */
final class PendingPackets {
    /** Runs at the most. */
    static final int MAX_RUNS = 256;
    /** Packets of each. */
    static final int MAX_PACKETS = 8;
    /** Bytes of all together. */
    static final int MAX_BYTES = 4 << 20;

    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Map<Long, Waiting> runs = new LinkedHashMap<>();
    private int bytes;

    /** A packet as its receiver would have got it, and the key that it came under. */
    record Packet(Lane lane, NodeAddress source, KeyRing.Held key, long number, NioBuffer bytes) {}

    private static final class Waiting {
        private final List<Packet> packets = new ArrayList<>();
        private long askNs = Long.MIN_VALUE;
    }

    /**
     * Keeps a packet, if it is a new one and there is room.
     *
     * @param from where the packet begins in the array
     * @param to where it ends; nothing is kept of an empty one
     * @return how many packets had to give way, this one perhaps among them
     */
    int hold(
            final long run,
            final long number,
            final Lane lane,
            final NodeAddress source,
            final KeyRing.Held key,
            final byte[] array,
            final int from,
            final int to) {
        final Waiting waiting = runs.computeIfAbsent(run, unknown -> new Waiting());
        int dropped = dropSurplus();
        if (from == to || waiting.packets.stream().anyMatch(held -> held.number() == number)) {
            return dropped;
        }
        if (waiting.packets.size() == MAX_PACKETS || to - from > MAX_BYTES) {
            return dropped + 1;
        }
        waiting.packets.add(
                new Packet(lane, source, key, number, NioBuffer.wrapping(Arrays.copyOfRange(array, from, to))));
        bytes += to - from;
        while (bytes > MAX_BYTES) {
            dropped += dropOldest();
        }
        return dropped;
    }

    private int dropSurplus() {
        return runs.size() > MAX_RUNS ? dropOldest() : 0;
    }

    private int dropOldest() {
        final Iterator<Waiting> all = runs.values().iterator();
        final List<Packet> packets = all.next().packets;
        all.remove();
        packets.forEach(packet -> bytes -= packet.bytes().capacity());
        return packets.size();
    }

    /** @return whether the run is to be asked now: not more often than each 50 ms, however often it comes */
    boolean tryAsk(final long run, final long nowNs) {
        final Waiting waiting = runs.computeIfAbsent(run, unknown -> new Waiting());
        dropSurplus();
        if (waiting.askNs > nowNs) {
            return false;
        }
        waiting.askNs = nowNs + PAUSE_NS;
        return true;
    }

    /** @return what was held of a run, in the order of its arrival; it is held no more */
    List<Packet> take(final long run) {
        final Waiting waiting = runs.remove(run);
        if (waiting == null) {
            return List.of();
        }
        waiting.packets.forEach(packet -> bytes -= packet.bytes().capacity());
        return waiting.packets;
    }

    /** Drops what came under keys that have ended. @return how many packets */
    int forget(final Predicate<KeyRing.Held> hasEnded) {
        int dropped = 0;
        for (final Waiting waiting : runs.values()) {
            for (int i = waiting.packets.size() - 1; i >= 0; i--) {
                if (hasEnded.test(waiting.packets.get(i).key())) {
                    bytes -= waiting.packets.remove(i).bytes().capacity();
                    dropped++;
                }
            }
        }
        return dropped;
    }

    int heldBytes() {
        return bytes;
    }
}

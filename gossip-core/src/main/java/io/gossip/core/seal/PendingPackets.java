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

/** Buffers the packets of sessions that have not yet responded to a challenge. When it is full, the oldest session is evicted. */
final class PendingPackets {
    /** Maximum number of unverified sessions. */
    static final int MAX_SESSIONS = 256;
    /** Maximum number of packets per session. */
    static final int MAX_PACKETS = 8;
    /** Maximum total length of all packets. */
    static final int MAX_BYTES = 4 << 20;

    private static final long CHALLENGE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Map<Long, Waiting> bySessionId = new LinkedHashMap<>();
    private int bytes;

    /** A decrypted packet and the key that authenticated it. */
    record Packet(Lane lane, NodeAddress source, KeyRing.Entry key, long number, NioBuffer bytes) {}

    private static final class Waiting {
        private final List<Packet> packets = new ArrayList<>();
        private long nextChallengeNs = Long.MIN_VALUE;
    }

    /**
     * Buffers a packet, unless it is empty, a duplicate or exceeds a limit.
     *
     * @param from the start of the packet in the array
     * @param to the exclusive end of the packet
     * @return the number of packets dropped for lack of space, which may include this one
     */
    int hold(
            final long sessionId,
            final long number,
            final Lane lane,
            final NodeAddress source,
            final KeyRing.Entry key,
            final byte[] array,
            final int from,
            final int to) {
        final Waiting waiting = bySessionId.computeIfAbsent(sessionId, unknown -> new Waiting());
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
        return bySessionId.size() > MAX_SESSIONS ? dropOldest() : 0;
    }

    private int dropOldest() {
        final Iterator<Waiting> all = bySessionId.values().iterator();
        final List<Packet> packets = all.next().packets;
        all.remove();
        packets.forEach(packet -> bytes -= packet.bytes().capacity());
        return packets.size();
    }

    /** Returns whether the session may be challenged now, which is at most once in 50 ms. */
    boolean tryChallenge(final long sessionId, final long nowNs) {
        final Waiting waiting = bySessionId.computeIfAbsent(sessionId, unknown -> new Waiting());
        dropSurplus();
        if (waiting.nextChallengeNs > nowNs) {
            return false;
        }
        waiting.nextChallengeNs = nowNs + CHALLENGE_INTERVAL_NS;
        return true;
    }

    /** Removes and returns the packets of a session, in order of arrival. */
    List<Packet> take(final long sessionId) {
        final Waiting waiting = bySessionId.remove(sessionId);
        if (waiting == null) {
            return List.of();
        }
        waiting.packets.forEach(packet -> bytes -= packet.bytes().capacity());
        return waiting.packets;
    }

    /** Drops the packets of expired keys and returns their number. */
    int forget(final Predicate<KeyRing.Entry> hasExpired) {
        int dropped = 0;
        for (final Waiting waiting : bySessionId.values()) {
            for (int i = waiting.packets.size() - 1; i >= 0; i--) {
                if (hasExpired.test(waiting.packets.get(i).key())) {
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

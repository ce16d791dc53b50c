package io.gossip.core.seal;

import io.gossip.NodeAddress;
import io.gossip.spi.Transport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Indexes verified peer sessions by id and by address. Only a holder of a key can cause an entry. When the table is full, the least
 * recently active session is evicted and must respond to a new challenge. Not thread-safe.
 */
final class SessionTable {
    private final int capacity;
    private final Transport resolver;
    private final Long2ObjectHashMap<PeerSession> bySessionId = new Long2ObjectHashMap<>();
    private final Map<NodeAddress, PeerSession> byAddress = new HashMap<>();

    /**
     * Creates an empty table.
     *
     * @param capacity the maximum number of sessions
     * @param resolver resolves host names
     */
    SessionTable(final int capacity, final Transport resolver) {
        this.capacity = capacity;
        this.resolver = resolver;
    }

    PeerSession findOrNull(final long id) {
        return bySessionId.get(id);
    }

    PeerSession add(final long id) {
        if (bySessionId.size() >= capacity) {
            remove(leastRecent());
        }
        final PeerSession added = new PeerSession(id);
        bySessionId.put(id, added);
        return added;
    }

    private PeerSession leastRecent() {
        PeerSession least = null;
        for (final PeerSession session : bySessionId.values()) {
            least = least == null || session.lastReceivedNs() < least.lastReceivedNs() ? session : least;
        }
        return least;
    }

    void remove(final PeerSession gone) {
        bySessionId.remove(gone.sessionId);
        byAddress.remove(gone.source(), gone);
        byAddress.remove(gone.advertisedAddress(), gone);
    }

    /**
     * Records the source address of a datagram.
     *
     * @param isConfirmed whether the datagram may change the address of the session
     */
    void onSource(final PeerSession session, final NodeAddress source, final boolean isConfirmed) {
        final boolean isSame = source.equals(session.source());
        if (isSame ? session.isIndexed() : !isConfirmed) {
            // Fast path, taken by almost every packet.
            return;
        }
        final NodeAddress former = session.source();
        session.source(source);
        unlink(former, session);
        link(source, session);
        session.indexed(true);
    }

    /** Records the address that the peer advertises, which may differ from the source of its datagrams. */
    void onAdvertised(final PeerSession session, final NodeAddress address) {
        final NodeAddress former = session.advertisedAddress();
        session.advertisedAddress(address);
        unlink(former, session);
        link(address, session);
    }

    /** Removes a mapping, unless the address is still the session's source or advertised address. */
    private void unlink(final NodeAddress former, final PeerSession session) {
        if (former != null && !former.equals(session.source()) && !former.equals(session.advertisedAddress())) {
            byAddress.remove(former, session);
        }
    }

    private void link(final NodeAddress address, final PeerSession session) {
        final PeerSession former = byAddress.put(address, session);
        if (former != null && former != session) {
            former.indexed(false);
        }
    }

    /** Returns the latest session at the destination, which may be a host name, or null. */
    PeerSession atOrNull(final NodeAddress destination) {
        final PeerSession there = atExactAddressOrNull(destination);
        return there == null ? atResolvedAddressOrNull(destination) : there;
    }

    /** Returns the latest session at exactly this address, or null. */
    PeerSession atExactAddressOrNull(final NodeAddress destination) {
        return byAddress.get(destination);
    }

    /** Returns a session at any address of the host name, or null. The transport may send to another of those addresses. */
    PeerSession atResolvedAddressOrNull(final NodeAddress destination) {
        if (byAddress.isEmpty()) {
            return null;
        }
        final List<NodeAddress> addresses = resolver.addressesOf(destination);
        for (int i = 0; i < addresses.size(); i++) {
            final PeerSession found = byAddress.get(addresses.get(i));
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    /**
     * Unmaps a destination that has stopped responding, because another process may take its address. A peer that has answered a challenge
     * stays, because the unanswered packet may have used a key that it lacks, and only its session shows the right one.
     */
    void onSilence(final NodeAddress destination) {
        final PeerSession silent = atOrNull(destination);
        if (silent != null && !silent.hasAnswered()) {
            byAddress.remove(silent.source(), silent);
            byAddress.remove(silent.advertisedAddress(), silent);
            silent.indexed(false);
        }
    }

    void forEach(final Consumer<PeerSession> action) {
        bySessionId.values().forEach(action);
    }
}

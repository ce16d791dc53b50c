package io.gossip.core.seal;

import io.gossip.NodeAddress;
import io.gossip.spi.Transport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * The runs of others that have proven themselves, and where they are. Bounded: who was heard least recently gives way, and proves itself
 * anew. Only who holds a key gets in here.
 */
final class SessionTable {
    private final int most;
    private final Transport names;
    private final Long2ObjectHashMap<PeerSession> runs = new Long2ObjectHashMap<>();
    private final Map<NodeAddress, PeerSession> places = new HashMap<>();

    /**
     * @param most runs at the most
     * @param names tells where names lead
     */
    SessionTable(final int most, final Transport names) {
        this.most = most;
        this.names = names;
    }

    PeerSession findOrNull(final long run) {
        return runs.get(run);
    }

    PeerSession add(final long run) {
        if (runs.size() >= most) {
            remove(leastRecent());
        }
        final PeerSession added = new PeerSession(run);
        runs.put(run, added);
        return added;
    }

    private PeerSession leastRecent() {
        PeerSession least = null;
        for (final PeerSession run : runs.values()) {
            least = least == null || run.heardNs() < least.heardNs() ? run : least;
        }
        return least;
    }

    void remove(final PeerSession gone) {
        runs.remove(gone.run);
        places.remove(gone.source(), gone);
        places.remove(gone.told(), gone);
    }

    /**
     * A datagram of it came from there.
     *
     * @param isItsPlace whether that shows where it is, if it was not there before
     */
    void onSource(final PeerSession run, final NodeAddress source, final boolean isItsPlace) {
        final boolean isSame = source.equals(run.source());
        if (isSame ? run.isFound() : !isItsPlace) {
            // Each packet comes by here.
            return;
        }
        final NodeAddress former = run.source();
        run.source(source);
        unlink(former, run);
        link(source, run);
        run.found(true);
    }

    /** It says it is there, which is where others send to, whatever its datagrams come from. */
    void onTold(final PeerSession run, final NodeAddress address) {
        final NodeAddress former = run.told();
        run.told(address);
        unlink(former, run);
        link(address, run);
    }

    /** It was there, by its packets or by its word, and may still be by the other. */
    private void unlink(final NodeAddress former, final PeerSession run) {
        if (former != null && !former.equals(run.source()) && !former.equals(run.told())) {
            places.remove(former, run);
        }
    }

    private void link(final NodeAddress place, final PeerSession run) {
        final PeerSession former = places.put(place, run);
        if (former != null && former != run) {
            former.found(false);
        }
    }

    /** @return who was heard there last, or null */
    PeerSession atOrNull(final NodeAddress destination) {
        final PeerSession there = hereOrNull(destination);
        return there == null ? behindOrNull(destination) : there;
    }

    /** @return the same, if it is known by this very address */
    PeerSession hereOrNull(final NodeAddress destination) {
        return places.get(destination);
    }

    /** @return somebody at one of the addresses that a name leads to, which need not be the one that is used */
    PeerSession behindOrNull(final NodeAddress destination) {
        if (places.isEmpty()) {
            return null;
        }
        final List<NodeAddress> addresses = names.addressesOf(destination);
        for (int i = 0; i < addresses.size(); i++) {
            final PeerSession found = places.get(addresses.get(i));
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    /** Nobody answers there any more: who knows what is there now. */
    void onSilence(final NodeAddress destination) {
        final PeerSession silent = atOrNull(destination);
        if (silent != null) {
            places.remove(silent.source(), silent);
            places.remove(silent.told(), silent);
            silent.found(false);
        }
    }

    void forEach(final Consumer<PeerSession> action) {
        runs.values().forEach(action);
    }
}

package io.gossip.transport.aeron.neighbour;

import io.aeron.Aeron;
import io.aeron.Counter;
import io.gossip.NodeAddress;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.status.CountersReader;

/**
 * The nodes that are clients of one driver, including this one once it has announced itself. Each node announces itself with a counter,
 * which the driver removes when the client dies. The methods are for the node's thread; Aeron's callbacks may arrive on another.
 *
 * <p>Guarantees: a node that is listed is listening, or was until the driver noticed its death. The driver holds the node's socket for as
 * long, so no other node can be at its address. Two nodes that announce the same address are both left out.
 */
public final class DriverNeighbours {
    /** Older versions of Aeron can only add a counter by waiting for the driver. */
    private static final boolean HAS_ASYNC_COUNTERS = Stream.of(Aeron.class.getMethods())
            .anyMatch(method -> method.getName().equals("asyncRemoveCounter"));

    /** Null when IPC is disabled. */
    private final Aeron aeron;

    private final LocalReceivers localReceivers;
    private final LocalReceiver self;
    /** Guarded by this. */
    private final Long2ObjectHashMap<Neighbour> known = new Long2ObjectHashMap<>();

    private volatile long changes;
    private long availableHandlerId;
    private long unavailableHandlerId;
    /** Removes the current announcement. Null when there is none. */
    private Runnable withdrawal;

    private int announcedStreamId;

    private DriverNeighbours(final Aeron aeron, final LocalReceiver self) {
        this.aeron = aeron;
        this.self = self;
        this.localReceivers = aeron == null ? null : new LocalReceivers(aeron);
    }

    /** {@return an instance that finds no node and announces nothing} */
    public static DriverNeighbours none() {
        return new DriverNeighbours(null, null);
    }

    /**
     * {@return an instance that follows the announcements in the client's driver}
     *
     * @param aeron the client
     * @param self this node, as the senders in this process see it
     */
    public static DriverNeighbours of(final Aeron aeron, final LocalReceiver self) {
        final DriverNeighbours neighbours = new DriverNeighbours(aeron, self);
        neighbours.availableHandlerId = aeron.addAvailableCounterHandler(neighbours::onAvailable);
        neighbours.unavailableHandlerId = aeron.addUnavailableCounterHandler(neighbours::onUnavailable);
        neighbours.scan(aeron.countersReader());
        return neighbours;
    }

    private synchronized void scan(final CountersReader counters) {
        counters.forEach((final int id, final int typeId, final DirectBuffer key, final String label) -> {
            if (typeId == NeighbourDescriptor.TYPE_ID) {
                onAvailable(counters, counters.getCounterRegistrationId(id), id);
            }
        });
    }

    private synchronized void onAvailable(
            final CountersReader counters, final long registrationId, final int counterId) {
        if (counters.getCounterTypeId(counterId) != NeighbourDescriptor.TYPE_ID) {
            return;
        }
        final Neighbour neighbour = NeighbourDescriptor.decodeOrNull(
                counters.metaDataBuffer(),
                CountersReader.metaDataOffset(counterId) + CountersReader.KEY_OFFSET,
                registrationId);
        if (neighbour != null && known.put(registrationId, neighbour) == null) {
            changes++;
        }
    }

    private synchronized void onUnavailable(
            final CountersReader counters, final long registrationId, final int counterId) {
        if (known.remove(registrationId) != null) {
            changes++;
        }
    }

    /**
     * Announces this node, which must be listening already, and withdraws its earlier announcement. If the host is too long for a counter's
     * key or the driver has no counter left, other nodes use the network.
     *
     * @param address the advertised address
     * @param packetStreamId the IPC stream for packets
     * @param messageStreamId the IPC stream for messages
     */
    public void announce(final NodeAddress address, final int packetStreamId, final int messageStreamId) {
        withdraw();
        if (aeron == null || !NeighbourDescriptor.fits(address)) {
            return;
        }
        announcedStreamId = packetStreamId;
        localReceivers.add(packetStreamId, self);
        final DirectBuffer key = NeighbourDescriptor.encode(address, packetStreamId, messageStreamId);
        final DirectBuffer label = NeighbourDescriptor.label(address);
        if (HAS_ASYNC_COUNTERS) {
            final long id = aeron.asyncAddCounter(
                    NeighbourDescriptor.TYPE_ID, key, 0, key.capacity(), label, 0, label.capacity());
            withdrawal = () -> aeron.asyncRemoveCounter(id);
        } else {
            final Counter counter =
                    aeron.addCounter(NeighbourDescriptor.TYPE_ID, key, 0, key.capacity(), label, 0, label.capacity());
            withdrawal = counter::close;
        }
    }

    private void withdraw() {
        final Runnable current = withdrawal;
        withdrawal = null;
        if (current != null && !aeron.isClosed()) {
            current.run();
        }
    }

    /**
     * {@return the one node of this driver that advertises the address, or null}
     *
     * @param address a destination
     */
    public synchronized Neighbour findOrNull(final NodeAddress address) {
        Neighbour found = null;
        for (final Neighbour neighbour : known.values()) {
            if (neighbour.address().equals(address)) {
                if (found != null) {
                    return null;
                }
                found = neighbour;
            }
        }
        return found;
    }

    /**
     * {@return a neighbour in this process, or null if it is in another one}
     *
     * @param neighbour a node of this driver
     */
    public LocalReceiver localOrNull(final Neighbour neighbour) {
        return localReceivers.findOrNull(neighbour.packetStreamId());
    }

    /** {@return a number that changes whenever a node has come or gone} */
    public long changes() {
        return changes;
    }

    /** Removes everything that this object added to the client. */
    public void close() {
        if (aeron != null) {
            localReceivers.remove(announcedStreamId, self);
            aeron.removeAvailableCounterHandler(availableHandlerId);
            aeron.removeUnavailableCounterHandler(unavailableHandlerId);
            withdraw();
        }
    }
}

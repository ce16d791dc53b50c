package io.gossip.transport.aeron;

import io.aeron.ExclusivePublication;
import io.gossip.transport.aeron.message.ControlDescriptor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * A second publication with long terms, which an {@link OutgoingStream} uses during a bulk transfer over a long link. It takes shared
 * memory at both ends, so it exists only under a lease from the receiver. The ordinary publication stays open, and carries the messages
 * in every state but {@code ACTIVE}. A refusal or a failure to open therefore loses nothing. Not thread-safe.
 */
final class WidePublication {
    /** How long a grant is valid, and how long the publication is kept after the last large message. */
    static final long LEASE_NS = TimeUnit.SECONDS.toNanos(3);

    private static final long REQUEST_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** A shorter transfer ends within the two round trips that opening takes. */
    private static final int MIN_BULK_LENGTH = 2 * Pacer.ORDINARY_WINDOW_LENGTH;

    enum State {
        /** Waits for a grant, and holds no shared memory. */
        REQUESTING,
        /** Waits for the driver, and for the receiver to report its image. */
        OPENING,
        /** Carries the messages of the stream. */
        ACTIVE,
        /** Takes no further message, and waits until the receiver has read the earlier ones. */
        DRAINING,
        CLOSED
    }

    private final OutgoingParts parts;
    private final OutgoingStream stream;
    private final int sessionId = ThreadLocalRandom.current().nextInt();
    private final Pacer pacer = new Pacer();

    private State state = State.REQUESTING;
    private long registrationId;
    private ExclusivePublication publication;
    private long bulkLength;
    private long neededUntilNs;
    private long requestedNs = -REQUEST_INTERVAL_NS;
    private long unansweredSinceNs = Long.MAX_VALUE;
    private long leasedUntilNs;
    private long readPosition = ControlDescriptor.NO_IMAGE;
    /** When the state last changed, or the receiver last reported progress. */
    private long progressNs;

    WidePublication(final OutgoingParts parts, final OutgoingStream stream) {
        this.parts = parts;
        this.stream = stream;
    }

    OutgoingStream stream() {
        return stream;
    }

    int sessionId() {
        return sessionId;
    }

    State state() {
        return state;
    }

    boolean maySend(final long nowNs) {
        // Until the receiver has passed the barrier, the ordinary publication has its own window in flight.
        return (readPosition > 0 && pacer.allows(publication.position() - readPosition, nowNs))
                || (nowNs >= leasedUntilNs && pacer.allowsUnreported(nowNs));
    }

    void onSent(final long position, final int frameLength, final long nowNs) {
        pacer.onSent(position, frameLength, nowNs);
    }

    /** Returns null until the driver has created it. */
    ExclusivePublication publication() {
        return publication;
    }

    void onBulkSent(final int length, final long roundTripNs, final long nowNs) {
        pacer.onBaseRoundTrip(roundTripNs);
        if (length > Pacer.ORDINARY_WINDOW_LENGTH) {
            bulkLength += length;
            neededUntilNs = nowNs + LEASE_NS;
        }
    }

    /** Returns whether to request or renew the lease now. */
    boolean tryBeginRequest(final long nowNs) {
        if (bulkLength < MIN_BULK_LENGTH || nowNs - requestedNs < REQUEST_INTERVAL_NS) {
            return false;
        }
        requestedNs = nowNs;
        unansweredSinceNs = Math.min(unansweredSinceNs, nowNs);
        return true;
    }

    void onProgress(final long position, final long nowNs) {
        pacer.onProgress(position, nowNs);
        onRead(position, nowNs);
    }

    private void onRead(final long position, final long nowNs) {
        if (position > readPosition) {
            readPosition = position;
            stream.onWideProgress(nowNs);
            progressNs = nowNs;
        }
    }

    void onGrant(final long position, final long nowNs) {
        onRead(position, nowNs);
        // A quick reply shows that the peer is local, and only seemed remote while it was starting or overloaded.
        final boolean isRemote = nowNs - unansweredSinceNs >= WidePublications.MIN_ROUND_TRIP_NS;
        unansweredSinceNs = Long.MAX_VALUE;
        if (state == State.REQUESTING ? isRemote : position != ControlDescriptor.NO_IMAGE) {
            leasedUntilNs = requestedNs + LEASE_NS;
        }
    }

    /** The ordinary publication must connect first, so that the receiver knows its image when a barrier refers to it. */
    boolean isReadyToOpen(final long nowNs) {
        return state == State.REQUESTING && nowNs < leasedUntilNs && stream.isConnected();
    }

    /** Discards a grant for which this node has no room. */
    void dropLease() {
        leasedUntilNs = 0;
    }

    void open(final long nowNs) {
        final Route route = stream.wideRoute(sessionId);
        registrationId = parts.aeron().asyncAddExclusivePublication(route.channel(), route.streamId());
        enter(State.OPENING, nowNs);
    }

    /** Advances the state. Throws Aeron's exception if the driver has refused the publication. */
    void work(final long nowNs) {
        switch (state) {
            case REQUESTING -> {
                if (nowNs >= neededUntilNs && stream.queuedLength() <= Pacer.ORDINARY_WINDOW_LENGTH) {
                    close();
                }
            }
            case OPENING -> awaitImage(nowNs);
            case ACTIVE -> {
                if (nowNs >= leasedUntilNs || (nowNs >= neededUntilNs && !isCatchingUp(nowNs))) {
                    enter(State.DRAINING, nowNs);
                }
            }
            case DRAINING -> drain(nowNs);
            case CLOSED -> {}
        }
    }

    private void awaitImage(final long nowNs) {
        if (publication == null) {
            publication = parts.aeron().getExclusivePublication(registrationId);
        }
        if (publication != null && publication.isConnected() && readPosition != ControlDescriptor.NO_IMAGE) {
            parts.counters().increment(AeronCounter.PUBLICATIONS_WIDENED);
            neededUntilNs = nowNs + LEASE_NS;
            enter(State.ACTIVE, nowNs);
        } else if (nowNs >= leasedUntilNs) {
            close();
        }
    }

    /** Returns whether a large message is still queued or in flight, as it is for seconds on a lossy or narrow link. */
    private boolean isCatchingUp(final long nowNs) {
        return stream.queuedLength() + publication.position() - readPosition > Pacer.ORDINARY_WINDOW_LENGTH
                && nowNs - progressNs < LEASE_NS;
    }

    private void drain(final long nowNs) {
        if (stream.isWide()) {
            progressNs = nowNs;
        } else if (readPosition >= publication.position()) {
            close();
        } else if (nowNs - progressNs >= parts.config().stallTimeout().toNanos()) {
            stream.revokeStandbyIfStalled();
            close();
        }
    }

    private void enter(final State next, final long nowNs) {
        state = next;
        progressNs = nowNs;
    }

    void close() {
        final State previous = state;
        state = State.CLOSED;
        stream.onWideClosed();
        try {
            if (publication != null) {
                publication.close();
            } else if (previous == State.OPENING) {
                parts.aeron().asyncRemovePublication(registrationId);
            }
        } catch (final RuntimeException e) {
            // The client is closed, and with it the publication.
            parts.errors().onDriverError(e);
        }
    }
}

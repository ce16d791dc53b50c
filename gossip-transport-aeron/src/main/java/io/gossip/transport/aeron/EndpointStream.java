package io.gossip.transport.aeron;

import io.aeron.Aeron;
import io.aeron.Subscription;
import io.aeron.exceptions.RegistrationException;
import java.util.function.Supplier;

/** One of the streams that a node listens to, for one lane. Driving thread only. */
final class EndpointStream {
    private static final long NONE = Aeron.NULL_VALUE;

    private final IncomingLane lane;
    private final Supplier<String> channel;
    private final int streamId;
    private long registrationId = NONE;
    private Subscription subscription;

    EndpointStream(final IncomingLane lane, final Supplier<String> channel, final int streamId) {
        this.lane = lane;
        this.channel = channel;
        this.streamId = streamId;
    }

    int streamId() {
        return streamId;
    }

    /** @return null before {@link #subscribe} was true */
    Subscription subscription() {
        return subscription;
    }

    boolean isReady() {
        return subscription != null;
    }

    /**
     * @return whether the driver has taken it
     * @throws RuntimeException of Aeron, when the driver refuses it
     */
    boolean subscribe(final Aeron aeron) {
        if (subscription == null && registrationId == NONE) {
            registrationId =
                    aeron.asyncAddSubscription(channel.get(), streamId, lane::onAvailable, lane::onUnavailable);
        }
        if (subscription == null) {
            try {
                subscription = aeron.getSubscription(registrationId);
            } catch (final RegistrationException e) {
                // The driver would report the removal of a subscription that it has refused as another error.
                registrationId = NONE;
                throw e;
            }
        }
        return subscription != null;
    }

    void reset(final Aeron aeron) {
        final long removedId = registrationId;
        subscription = null;
        registrationId = NONE;
        if (removedId != NONE) {
            aeron.asyncRemoveSubscription(removedId);
        }
    }
}

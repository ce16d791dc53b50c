package io.gossip.transport.aeron;

import io.gossip.NodeAddress;
import io.gossip.transport.aeron.WidePublication.State;
import io.gossip.transport.aeron.message.ControlDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Decides which reliable streams of a node get a {@link WidePublication}, and requests their leases. Not thread-safe. */
final class WidePublications {
    /** Local peers on an overloaded machine can seem to be 10 ms away. */
    static final long MIN_ROUND_TRIP_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /** The pause after the driver has refused a publication. */
    private static final long BACKOFF_NS = TimeUnit.SECONDS.toNanos(10);

    private final OutgoingLane packets;
    private final OutgoingLane messages;
    private final WideBudget budget;
    private final ErrorLog errors;
    private final List<WidePublication> all = new ArrayList<>();

    private long pausedUntilNs;

    WidePublications(
            final OutgoingLane packets, final OutgoingLane messages, final WideBudget budget, final ErrorLog errors) {
        this.packets = packets;
        this.messages = messages;
        this.budget = budget;
        this.errors = errors;
    }

    void onBulkSent(final NodeAddress destination, final int length, final long roundTripNs, final long nowNs) {
        final OutgoingStream stream = messages.findOrNull(destination);
        if (stream == null || stream.isIpc()) {
            return;
        }
        if (stream.wideOrNull() == null
                && length > Pacer.ORDINARY_WINDOW_LENGTH
                && roundTripNs >= MIN_ROUND_TRIP_NS
                && nowNs >= pausedUntilNs) {
            all.add(stream.widen());
        }
        if (stream.wideOrNull() != null) {
            stream.wideOrNull().onBulkSent(length, roundTripNs, nowNs);
        }
    }

    WidePublication findOrNull(final int sessionId) {
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).sessionId() == sessionId) {
                return all.get(i);
            }
        }
        return null;
    }

    void work(final long nowNs) {
        for (int i = all.size() - 1; i >= 0; i--) {
            final WidePublication wide = all.get(i);
            advance(wide, nowNs);
            if (wide.state() == State.CLOSED) {
                all.remove(i);
            } else {
                requestIfDue(wide, nowNs);
                messages.watch(wide.stream());
            }
        }
    }

    private void advance(final WidePublication wide, final long nowNs) {
        try {
            if (!wide.isReadyToOpen(nowNs)) {
                wide.work(nowNs);
            } else if (hasRoom()) {
                wide.open(nowNs);
            } else {
                wide.dropLease();
            }
        } catch (final RuntimeException e) {
            errors.onError(AeronCounter.PUBLICATIONS_FAILED, "cannot add a publication for a long link", e);
            pausedUntilNs = nowNs + BACKOFF_NS;
            wide.close();
        }
    }

    private void requestIfDue(final WidePublication wide, final long nowNs) {
        if (!wide.tryBeginRequest(nowNs)) {
            return;
        }
        final boolean isWanted = switch (wide.state()) {
            case REQUESTING -> hasRoom();
            case ACTIVE -> !budget.isExhausted();
            default -> true;
        };
        final OutgoingStream stream = wide.stream();
        if (isWanted && packets.streamOrNull(stream.destination(), stream.address(), nowNs) != null) {
            packets.trySendControl(stream.destination(), ControlDescriptor.REQUEST, wide.sessionId(), 0, nowNs);
        }
    }

    private boolean hasRoom() {
        int count = 0;
        int pending = 0;
        for (int i = 0; i < all.size(); i++) {
            final WidePublication wide = all.get(i);
            count += wide.state() == State.REQUESTING ? 0 : 1;
            pending += wide.state() == State.OPENING && wide.publication() == null ? 1 : 0;
        }
        return budget.admits(count, pending);
    }
}

package io.gossip.transport.aeron;

import io.aeron.CommonContext;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.Header;
import io.aeron.protocol.DataHeaderFlyweight;
import io.gossip.NodeAddress;
import io.gossip.core.net.address.AddressResolver;
import io.gossip.core.net.address.RecentSources;
import io.gossip.core.net.queue.MemoryBudget;
import io.gossip.spi.Lane;
import io.gossip.spi.NioBuffer;
import io.gossip.spi.PacketHandler;
import io.gossip.transport.aeron.driver.OvertakenFrames;
import io.gossip.transport.aeron.message.ControlDescriptor;
import io.gossip.transport.aeron.message.MessageReader;
import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * The receiving half of one lane. What is one piece is copied out of Aeron's memory before it is handed over: a handler may
 * keep the thread as long as it likes, and sees the same kind of buffer with every transport. Driving thread only.
 */
final class IncomingLane implements ControlledFragmentHandler {
    /** Pieces looked at in one poll: a long message has many, and none but the last counts. */
    private static final int PIECES_PER_POLL = 256;

    /** A message in one piece may be this much longer than a packet: the piece has the longest header's room. */
    private static final int SLACK = 64;

    /** A sender leaves a shared publication without notice, so idle streams are dropped. The next frame creates a new one. */
    private static final long IDLE_NS = TimeUnit.MINUTES.toNanos(1);

    final RecentSources oversizedSources = new RecentSources();

    private final LaneTraits traits;
    private final AeronCounters counters;
    private final UseGate gate;
    private final MemoryBudget memory;
    private final AddressResolver places;
    private final SenderListener senders;
    private final long timeoutNs;
    private final NioBuffer piece;
    /** The key is the id of the image, or for a shared publication the complement of the sender id, which is negative. */
    private final Long2ObjectHashMap<IncomingStream> streams = new Long2ObjectHashMap<>();

    private final Queue<Image> endedImages = new ConcurrentLinkedQueue<>();
    private final ControlledFragmentHandler peeking = this::onPeek;
    private boolean isSomethingThere;
    private int incomplete;
    private ControlListener controls;
    private PacketHandler handler;
    private long nowNs;
    private long sweepNs = IDLE_NS;
    private long reservedValue;
    private int left;
    private Throwable thrown;

    /** Receives the {@linkplain ControlDescriptor control records} of the best-effort lane. */
    interface ControlListener {
        void onControl(NodeAddress sender, byte kind, int sessionId, long position, long nowNs);
    }

    /** Learns which peers send to this node. */
    interface SenderListener {
        /** Is told of the first message of each image, and then of about one a second. */
        void onSender(NodeAddress sender, long reservedValue, long nowNs);

        /** Called when an image has ended without any data. */
        void onEmptyImage(String sourceHost, long nowNs);
    }

    /**
     * @param gate says whether a handler has closed the transport
     * @param places knows where names lead
     */
    IncomingLane(
            final AeronTransportConfig config,
            final LaneTraits traits,
            final AeronCounters counters,
            final UseGate gate,
            final AddressResolver places,
            final SenderListener senders) {
        this.senders = senders;
        this.traits = traits;
        this.counters = counters;
        this.gate = gate;
        this.places = places;
        this.memory = new MemoryBudget(config.streams().memoryLength());
        this.timeoutNs = config.streams().messageTimeout().toNanos();
        this.piece = NioBuffer.allocateDirect(config.maxPacketLength() + SLACK);
    }

    void controlListener(final ControlListener listener) {
        controls = listener;
    }

    LaneTraits traits() {
        return traits;
    }

    /** @return how many packets or messages were handed over */
    int poll(final Subscription subscription, final PacketHandler to, final int limit, final long now) {
        if (limit <= 0) {
            return 0;
        }
        handler = to;
        nowNs = now;
        left = limit;
        try {
            subscription.controlledPoll(this, Math.max(limit, PIECES_PER_POLL));
        } finally {
            handler = null;
        }
        rethrow();
        return limit - left;
    }

    /** Delivers the packets that have bypassed the images of a subscription, and returns their number. */
    int pollOvertaken(
            final OvertakenFrames frames,
            final Subscription subscription,
            final PacketHandler to,
            final int limit,
            final long now) {
        if (frames.isEmpty()) {
            return 0;
        }
        handler = to;
        nowNs = now;
        left = limit;
        try {
            for (int i = 0; i < PIECES_PER_POLL && !isOver() && !frames.isEmpty(); i++) {
                final DataHeaderFlyweight frame = frames.remove();
                final Image image = subscription.imageBySessionId(frame.sessionId());
                if (image != null) {
                    onPiece(
                            image,
                            frame.reservedValue(),
                            frame,
                            frame.dataOffset(),
                            frame.frameLength() - frame.dataOffset());
                }
            }
        } finally {
            handler = null;
        }
        rethrow();
        return limit - left;
    }

    /** What a handler throws passes through, though Aeron would keep it for itself. */
    private void rethrow() {
        final Throwable toThrow = thrown;
        thrown = null;
        if (toThrow instanceof final Error error) {
            throw error;
        }
        if (toThrow instanceof final RuntimeException exception) {
            throw exception;
        }
    }

    @Override
    public Action onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        if (isOver()) {
            // Another publication's turn in the same poll.
            return Action.ABORT;
        }
        final Image image = (Image) header.context();
        if (isBarrier(buffer, offset, length)) {
            return tryPassBarrier(image, buffer, offset) ? Action.COMMIT : Action.ABORT;
        }
        onPiece(image, header.reservedValue(), buffer, offset, length);
        // The conductor of the application's client may have closed and unmapped the image during a slow handler.
        return isOver() || image.isClosed() ? Action.BREAK : Action.CONTINUE;
    }

    private boolean isBarrier(final DirectBuffer buffer, final int offset, final int length) {
        return traits.lane() == Lane.RELIABLE
                && length == ControlDescriptor.LENGTH
                && ControlDescriptor.kind(buffer, offset) == ControlDescriptor.BARRIER;
    }

    private static Image previousOrNull(final Image image, final DirectBuffer barrier, final int offset) {
        return image.subscription().imageBySessionId(ControlDescriptor.sessionId(barrier, offset));
    }

    /** The wait is limited, because the driver keeps an image for as long as it has unread data. */
    private boolean isBlocked(final Image image, final DirectBuffer barrier, final int offset) {
        final Image previous = previousOrNull(image, barrier, offset);
        return previous != null
                && previous.position() < ControlDescriptor.position(barrier, offset)
                && streamOf(image, image.correlationId()).blockedForNs(nowNs) < timeoutNs;
    }

    /** Once the sender's previous publication has been read, moves its partial message to the image that continues it. */
    private boolean tryPassBarrier(final Image image, final DirectBuffer barrier, final int offset) {
        if (isBlocked(image, barrier, offset)) {
            return false;
        }
        final IncomingStream own = streamOf(image, image.correlationId());
        own.onBarrierPassed();
        tearOff(own);
        final Image previous = previousOrNull(image, barrier, offset);
        final long excess = previous == null ? -1 : previous.position() - ControlDescriptor.position(barrier, offset);
        // Only the padding before the next barrier may have been read since. Otherwise the pieces would not fit
        // together.
        if (excess >= 0 && excess <= DataHeaderFlyweight.HEADER_LENGTH) {
            final IncomingStream continued = streamOf(previous, previous.correlationId());
            continued.onBarrierPassed();
            streams.put(image.correlationId(), continued);
            streams.put(previous.correlationId(), own);
        }
        return true;
    }

    private void onPiece(
            final Image image, final long reserved, final DirectBuffer buffer, final int offset, final int length) {
        // A host on the network must not be able to create streams by inventing sender ids.
        final boolean isShared = SharedFrameDescriptor.isShared(reserved) && isIpc(image);
        final IncomingStream stream =
                streamOf(image, isShared ? ~SharedFrameDescriptor.senderId(reserved) : image.correlationId());
        reservedValue = isShared ? SharedFrameDescriptor.announcement(reserved) : reserved;
        final MessageReader reader = stream.reader();
        final int end = offset + length;
        switch (reader.read(buffer, offset, length)) {
            case WHOLE -> onWhole(stream, buffer, reader.bytesOffset(), end - reader.bytesOffset());
            case FIRST -> onFirst(stream, buffer, reader.bytesOffset(), end - reader.bytesOffset());
            case NEXT -> onNext(stream, buffer, reader.bytesOffset(), end - reader.bytesOffset());
            case MALFORMED -> counters.increment(AeronCounter.STRANGERS_REFUSED);
        }
    }

    private boolean isOver() {
        return left == 0 || thrown != null || gate.isClosed();
    }

    private static boolean isIpc(final Image image) {
        return image.sourceIdentity().equals(CommonContext.IPC_CHANNEL);
    }

    private IncomingStream streamOf(final Image image, final long key) {
        IncomingStream stream = streams.get(key);
        if (stream == null) {
            stream = new IncomingStream(memory, image);
            streams.put(key, stream);
        }
        return stream;
    }

    private void onWhole(final IncomingStream stream, final DirectBuffer buffer, final int offset, final int length) {
        tearOff(stream);
        if (length > traits.maxLength()) {
            onOversized(stream);
        } else if (length <= piece.capacity()) {
            piece.putBytes(0, buffer, offset, length);
            handOver(stream, stream.reader().source(), piece, 0, length);
        } else {
            // From a sender whose pieces are longer than ours.
            begin(stream, length);
            onNext(stream, buffer, offset, length);
        }
    }

    private void onFirst(final IncomingStream stream, final DirectBuffer buffer, final int offset, final int length) {
        tearOff(stream);
        if (stream.reader().messageLength() > traits.maxLength()) {
            onOversized(stream);
            return;
        }
        begin(stream, stream.reader().messageLength());
        onNext(stream, buffer, offset, length);
    }

    private void onOversized(final IncomingStream stream) {
        counters.increment(traits.counts().overlong());
        oversizedSources.add(stream.reader().source());
    }

    private void begin(final IncomingStream stream, final int length) {
        stream.begin(stream.reader().source(), length, nowNs);
        incomplete++;
    }

    /** Before a message begins, the one before it must be complete. */
    private void tearOff(final IncomingStream stream) {
        if (stream.isWithinMessage()) {
            drop(stream, AeronCounter.MESSAGES_TORN);
        }
    }

    private void onNext(final IncomingStream stream, final DirectBuffer buffer, final int offset, final int length) {
        if (!stream.isWithinMessage()) {
            // A control record, or the rest of a message that was dropped or began before the image.
            readControl(stream.reader(), buffer, offset, length);
            return;
        }
        if (!stream.hasRoomFor(length)) {
            drop(stream, AeronCounter.STRANGERS_REFUSED);
        } else if (!stream.tryAdd(buffer, offset, length)) {
            drop(stream, AeronCounter.MESSAGES_OUT_OF_MEMORY);
        } else if (stream.isComplete()) {
            handOver(stream, stream.source(), stream.buffer(), stream.offset(), stream.length());
            incomplete--;
            stream.reset();
        }
    }

    private void readControl(
            final MessageReader reader, final DirectBuffer buffer, final int offset, final int length) {
        final int start = offset + length - ControlDescriptor.LENGTH;
        if (controls != null
                && reader.read(buffer, offset, length) == MessageReader.Piece.WHOLE
                && reader.bytesOffset() == start) {
            controls.onControl(
                    reader.source(),
                    ControlDescriptor.kind(buffer, start),
                    ControlDescriptor.sessionId(buffer, start),
                    ControlDescriptor.position(buffer, start),
                    nowNs);
        }
    }

    private void drop(final IncomingStream stream, final AeronCounter reason) {
        counters.increment(reason);
        incomplete--;
        stream.release();
    }

    private void handOver(
            final IncomingStream stream,
            final NodeAddress told,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        // A name may lead elsewhere for a while after its owner has moved.
        final NodeAddress seen = stream.seen(told);
        @SuppressWarnings("ReferenceEquality") // the very same where there is nothing to look up
        final boolean isName = seen != told;
        final NodeAddress source = isName && places.isElsewhere(told, seen) ? seen : told;
        if (stream.tryReportSender(nowNs)) {
            senders.onSender(told, reservedValue, nowNs);
        }
        left--;
        counters.add(traits.counts().received(), traits.counts().bytesReceived(), length);
        try {
            handler.onPacket(traits.lane(), source, buffer, offset, length);
        } catch (final RuntimeException | Error e) {
            thrown = e;
        }
    }

    /** @return whether something can be polled; takes nothing */
    boolean isReadable(final Subscription subscription) {
        isSomethingThere = false;
        subscription.controlledPoll(peeking, 1);
        return isSomethingThere;
    }

    private Action onPeek(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        isSomethingThere |= !isBarrier(buffer, offset, length) || !isBlocked((Image) header.context(), buffer, offset);
        return Action.ABORT;
    }

    void onAvailable(final Image image) {
        counters.increment(AeronCounter.IMAGES_AVAILABLE);
    }

    /** Called on the thread of the client's conductor, which is not the driving thread if the client is the application's. */
    void onUnavailable(final Image image) {
        counters.increment(AeronCounter.IMAGES_UNAVAILABLE);
        endedImages.add(image);
    }

    /** Drops messages whose rest does not come. */
    void work(final long now) {
        nowNs = now;
        memory.trimIfIdle(now);
        for (Image image = endedImages.poll(); image != null; image = endedImages.poll()) {
            onEnded(image, now);
        }
        if (now >= sweepNs) {
            sweepNs = now + IDLE_NS;
            dropIdleStreams(now - IDLE_NS);
        }
        if (incomplete == 0) {
            return;
        }
        for (final IncomingStream stream : streams.values()) {
            if (stream.isWithinMessage() && now - stream.beganNs() >= timeoutNs) {
                drop(stream, AeronCounter.MESSAGES_TIMED_OUT);
            }
        }
    }

    private void onEnded(final Image image, final long now) {
        final IncomingStream stream = streams.remove(image.correlationId());
        if (stream != null) {
            end(stream);
        } else if (isIpc(image)) {
            for (final Iterator<IncomingStream> all = streams.values().iterator(); all.hasNext(); ) {
                final IncomingStream ofSender = all.next();
                if (ofSender.imageId() == image.correlationId()) {
                    end(ofSender);
                    all.remove();
                }
            }
        } else if (image.position() == image.joinPosition()) {
            senders.onEmptyImage(IncomingStream.sourceHost(image), now);
        }
    }

    private void dropIdleStreams(final long sinceNs) {
        for (final Iterator<IncomingStream> all = streams.values().iterator(); all.hasNext(); ) {
            final IncomingStream stream = all.next();
            if (stream.isIdleSince(sinceNs)) {
                end(stream);
                all.remove();
            }
        }
    }

    private void end(final IncomingStream stream) {
        tearOff(stream);
        stream.release();
    }

    /** Forgets all that came over one connection to the driver. */
    void clear() {
        for (final IncomingStream stream : streams.values()) {
            end(stream);
        }
        streams.clear();
        endedImages.clear();
    }
}

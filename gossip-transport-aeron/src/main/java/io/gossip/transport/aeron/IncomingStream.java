package io.gossip.transport.aeron;

import io.aeron.Image;
import io.gossip.NodeAddress;
import io.gossip.core.net.address.SourceAddresses;
import io.gossip.core.net.queue.ByteQueue;
import io.gossip.core.net.queue.MemoryBudget;
import io.gossip.spi.address.IpLiteral;
import io.gossip.transport.aeron.message.MessageReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.agrona.DirectBuffer;

/**
 * One publication of somebody else's, as it arrives here: who that is, and the message of which not all pieces are there yet.
 * Memory grows with the bytes that came, never by the length that was announced. Driving thread only.
 */
final class IncomingStream {
    private static final int NOTHING = -1;
    private static final long REPORT_INTERVAL_NS = 1_000_000_000L;

    private final MessageReader reader = new MessageReader();
    private final ByteQueue queue;
    private final long imageId;
    private final String host;
    private NodeAddress lastTold;
    private NodeAddress lastSeen;
    private NodeAddress source;
    private int expectedLength = NOTHING;
    private long beganNs;
    private long blockedSinceNs = NOTHING;
    private long nextReportNs = Long.MIN_VALUE;

    /**
     * @param memory for what has come in parts
     * @param image the image in which the stream arrives
     */
    IncomingStream(final MemoryBudget memory, final Image image) {
        queue = new ByteQueue(memory);
        imageId = image.correlationId();
        host = sourceHost(image);
    }

    /** Returns the IP address from which an image of a UDP channel comes, as the driver sees it. */
    static String sourceHost(final Image image) {
        final String source = image.sourceIdentity();
        return source.substring(0, Math.max(0, source.lastIndexOf(':'))).replaceAll("[\\[\\]]", "");
    }

    long imageId() {
        return imageId;
    }

    /** Returns whether no message is in progress, and none has arrived since about the given time. */
    boolean isIdleSince(final long sinceNs) {
        return !isWithinMessage() && nextReportNs < sinceNs;
    }

    /**
     * @param told what the sender gives as its address
     * @return where the stream comes from, with the same port; what is told when that is no name, or the driver does not tell
     */
    NodeAddress seen(final NodeAddress told) {
        if (told != lastTold) {
            lastTold = told;
            final InetAddress literal = IpLiteral.parseOrNull(host);
            lastSeen = literal == null || IpLiteral.parseOrNull(told.host()) != null
                    ? told
                    : SourceAddresses.toNodeAddress(new InetSocketAddress(literal, told.port()));
        }
        return lastSeen;
    }

    /** Returns true at most once a second. */
    boolean tryReportSender(final long nowNs) {
        if (nowNs < nextReportNs) {
            return false;
        }
        nextReportNs = nowNs + REPORT_INTERVAL_NS;
        return true;
    }

    /** Returns how long the stream has been waiting at its current barrier. The first call starts the wait. */
    long blockedForNs(final long nowNs) {
        if (blockedSinceNs == NOTHING) {
            blockedSinceNs = nowNs;
        }
        return nowNs - blockedSinceNs;
    }

    void onBarrierPassed() {
        blockedSinceNs = NOTHING;
    }

    MessageReader reader() {
        return reader;
    }

    /** @return whether a message has begun and is not complete */
    boolean isWithinMessage() {
        return expectedLength != NOTHING;
    }

    long beganNs() {
        return beganNs;
    }

    void begin(final NodeAddress from, final int length, final long nowNs) {
        source = from;
        expectedLength = length;
        beganNs = nowNs;
    }

    boolean hasRoomFor(final int length) {
        return length <= expectedLength - queue.length();
    }

    /** @return false when there is no memory for it */
    boolean tryAdd(final DirectBuffer buffer, final int offset, final int length) {
        if (!queue.tryReserve(length)) {
            return false;
        }
        queue.add(buffer, offset, length);
        return true;
    }

    boolean isComplete() {
        return queue.length() == expectedLength;
    }

    NodeAddress source() {
        return source;
    }

    /** @return holds what has come of the message, from {@link #offset} on */
    DirectBuffer buffer() {
        return queue.buffer();
    }

    int offset() {
        return queue.head();
    }

    int length() {
        return queue.length();
    }

    /** Forgets the message. */
    void reset() {
        expectedLength = NOTHING;
        queue.remove(queue.length());
    }

    /** Gives all memory back. */
    void release() {
        expectedLength = NOTHING;
        queue.release();
    }
}

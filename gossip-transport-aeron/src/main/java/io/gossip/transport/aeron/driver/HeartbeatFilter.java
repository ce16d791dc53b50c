package io.gossip.transport.aeron.driver;

import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Thins out the heartbeats of idle publications. Aeron sends ten a second, an interval that cannot be configured, and each one wakes the
 * receiving node. The first heartbeats after data reveal a lost last frame and always pass. Later ones only keep the image alive, which
 * times out after two seconds of silence. Not thread-safe.
 */
final class HeartbeatFilter {
    static final int HEARTBEATS_AFTER_DATA = 2;
    static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(300);

    private final Long2ObjectHashMap<History> histories = new Long2ObjectHashMap<>();

    private static final class History {
        int heartbeatsSinceData;
        long sentNs;
    }

    /** Returns whether to send a datagram, given as the remaining bytes of a buffer. */
    boolean shouldSend(final ByteBuffer frame, final long nowNs) {
        final int offset = frame.position();
        if (frame.remaining() < DataHeaderFlyweight.HEADER_LENGTH
                || frame.get(offset + HeaderFlyweight.TYPE_FIELD_OFFSET) != HeaderFlyweight.HDR_TYPE_DATA) {
            return true;
        }
        final History history = historyOf(key(
                intAt(frame, offset + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET),
                intAt(frame, offset + DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET)));
        // A heartbeat that announces the end of the stream has further flags, and passes like data.
        final boolean isHeartbeat = frame.getInt(offset + HeaderFlyweight.FRAME_LENGTH_FIELD_OFFSET) == 0
                && frame.get(offset + HeaderFlyweight.FLAGS_FIELD_OFFSET)
                        == (byte) DataHeaderFlyweight.BEGIN_AND_END_FLAGS;
        if (!isHeartbeat) {
            history.heartbeatsSinceData = 0;
        } else if (history.heartbeatsSinceData < HEARTBEATS_AFTER_DATA) {
            history.heartbeatsSinceData++;
        } else if (nowNs - history.sentNs < INTERVAL_NS) {
            return false;
        }
        history.sentNs = nowNs;
        return true;
    }

    /** Forgets a publication that has ended. */
    void remove(final int sessionId, final int streamId) {
        histories.remove(key(sessionId, streamId));
    }

    private History historyOf(final long key) {
        History history = histories.get(key);
        if (history == null) {
            history = new History();
            histories.put(key, history);
        }
        return history;
    }

    private static long key(final int sessionId, final int streamId) {
        return ((long) sessionId << Integer.SIZE) | Integer.toUnsignedLong(streamId);
    }

    private static int intAt(final ByteBuffer frame, final int index) {
        final int value = frame.getInt(index);
        return frame.order() == ByteOrder.LITTLE_ENDIAN ? value : Integer.reverseBytes(value);
    }
}

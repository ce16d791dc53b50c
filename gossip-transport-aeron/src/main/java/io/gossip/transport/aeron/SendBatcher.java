package io.gossip.transport.aeron;

import io.gossip.transport.aeron.driver.DriverConnection;

/**
 * Decides when an invoked driver runs for the frames that a node publishes. The first frame for each peer after a {@link #flush} is sent
 * at once, which keeps the latency low. Later frames wait until they fill a datagram, or until the next flush. Not thread-safe.
 */
final class SendBatcher {
    private final DriverConnection connection;
    private long flushCount;
    private boolean hasPendingFrames;

    SendBatcher(final DriverConnection connection) {
        this.connection = connection;
    }

    /** Sends the pending frames of all publications. */
    void flush() {
        flushCount++;
        if (hasPendingFrames) {
            hasPendingFrames = false;
            connection.invokeDriver();
        }
    }

    Batch newBatch() {
        return new Batch();
    }

    /** The pending frames of one publication. */
    final class Batch {
        private long startedAtFlush = -1;
        private int length;

        /** Sends the batch first if another frame would make it too long for a tunnel. */
        void beforeClaim(final int frameLength) {
            if (startedAtFlush == flushCount && length > 0 && length + frameLength > Route.SAFE_DATAGRAM_LENGTH) {
                send();
            }
        }

        void onCommit(final int frameLength) {
            if (startedAtFlush == flushCount) {
                length += frameLength;
                hasPendingFrames = true;
            } else {
                startedAtFlush = flushCount;
                send();
            }
        }

        private void send() {
            length = 0;
            connection.invokeDriver();
        }
    }
}

package io.gossip.transport.udp;

import io.gossip.InvalidValueException;
import io.gossip.spi.Arguments;
import java.time.Duration;

/**
 * Bounds of the reliable lane. Times are 1 ms to 1 h.
 *
 * @param maxLength the longest TCP message. Use the same value on all nodes. <p>128 KiB to 64 MiB; longer ones end the connection
 * @param maxOutgoing the limit on outgoing connections. A limit below the number of peers in use causes reconnects. <p>1 to 65,536.
 *     Beyond, the idle one used least recently is closed
 * @param maxIncoming the limit on incoming connections. Further peers wait until an idle connection has been closed. <p>1 to 65,536.
 *     Connections that have never brought a message give way first
 * @param queueLength the limit on bytes queued for one peer. <p>{@code maxReliableLength} to 1 GiB. Less pushes back earlier
 * @param memoryLength the limit on bytes in all send queues together. Partly received messages have a separate limit of the same size.
 *     <p>4 times {@code queueLength} to 16 GiB
 * @param connectTimeout the timeout for opening a connection
 * @param stallTimeout how long a peer may accept none of the bytes queued for it before the connection is closed
 * @param idleTimeout how long an unused connection stays open. <p>The receiver waits for twice that
 * @param frameTimeout the timeout for receiving one complete message. <p>From its first byte, or the first one from the start of the
 *     connection, to its last
 */
public record ReliableLaneConfig(
        int maxLength,
        int maxOutgoing,
        int maxIncoming,
        int queueLength,
        long memoryLength,
        Duration connectTimeout,
        Duration stallTimeout,
        Duration idleTimeout,
        Duration frameTimeout) {

    private static final int KIB = 1024;
    private static final int MIB = 1024 * KIB;
    private static final int MIN_LENGTH = 128 * KIB;
    private static final int MAX_LENGTH = 64 * MIB;
    private static final int MAX_CONNECTIONS = 65_536;
    private static final int MAX_QUEUE_LENGTH = 1024 * MIB;
    private static final int QUEUES_IN_MEMORY = 4;
    private static final long MAX_MEMORY_LENGTH = 16L * 1024 * MIB;

    /** @throws InvalidValueException when a component is null or out of range */
    public ReliableLaneConfig {
        Arguments.inRange(maxLength, MIN_LENGTH, MAX_LENGTH, "maxReliableLength");
        Arguments.inRange(maxOutgoing, 1, MAX_CONNECTIONS, "maxOutgoing");
        Arguments.inRange(maxIncoming, 1, MAX_CONNECTIONS, "maxIncoming");
        Arguments.inRange(queueLength, maxLength, MAX_QUEUE_LENGTH, "queueLength");
        Arguments.inRange(memoryLength, (long) QUEUES_IN_MEMORY * queueLength, MAX_MEMORY_LENGTH, "memoryLength");
        Limits.timeout(connectTimeout, "connectTimeout");
        Limits.timeout(stallTimeout, "stallTimeout");
        Limits.timeout(idleTimeout, "idleTimeout");
        Limits.timeout(frameTimeout, "frameTimeout");
    }
}

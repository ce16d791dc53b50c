package io.gossip.core.net.stream;

import io.gossip.spi.Lane;
import java.time.Duration;

/**
 * The limits of the connections of one lane.
 *
 * @param lane the lane that the connections carry
 * @param maxLength the length of the longest frame, without its header
 * @param queueLength the limit on bytes queued for one peer
 * @param memoryLength the limit on bytes that all connections of one direction hold together
 * @param connectTimeout the timeout for opening a connection, including its handshake
 * @param stallTimeout how long a peer may accept none of the bytes queued for it
 * @param idleTimeout how long the sender keeps an unused connection; the receiver waits twice as long
 * @param frameTimeout the timeout for receiving one complete frame
 */
public record ConnectionLimits(
        Lane lane,
        int maxLength,
        int queueLength,
        long memoryLength,
        Duration connectTimeout,
        Duration stallTimeout,
        Duration idleTimeout,
        Duration frameTimeout) {}

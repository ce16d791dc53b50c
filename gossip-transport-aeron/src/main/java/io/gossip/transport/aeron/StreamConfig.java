package io.gossip.transport.aeron;

import io.gossip.InvalidValueException;
import io.gossip.spi.Arguments;
import java.time.Duration;

/**
 * Limits of the publications to peers and of the data queued for them. Times are 1 ms to 1 h.
 *
 * @param termLength the length of each of a publication's three term buffers, a power of two. Setting it turns off the
 *     automatic use of longer terms on long links. <p>64 KiB to 16 MiB. At most half of it is in flight
 * @param maxPublications the limit on publications of each lane. A limit below the number of peers in use adds some milliseconds
 *     whenever a publication is reopened. <p>1 to 65,536. At the limit, a publication that does not connect is closed, or else the least
 *     recently used idle one
 * @param queueLength the limit on bytes queued for one peer. <p>{@code maxReliableLength} to 1 GiB
 * @param memoryLength the limit on bytes in all send queues together. The partly received messages of each lane have a separate limit
 *     of the same size. <p>4 times {@code queueLength} to 16 GiB
 * @param connectTimeout the timeout for a publication to connect. <p>The data queued for it is then dropped
 * @param stallTimeout how long a peer may accept no data before the publication is closed. <p>The next send opens a new one, which
 *     helps a peer that has failed to map the old one
 * @param idleTimeout how long an unused publication stays open; six times as long over IPC. <p>With a shorter time, probes reopen
 *     publications constantly, which costs more than keeping them
 * @param messageTimeout the timeout for receiving one complete message. <p>It runs from the first fragment to the last
 */
public record StreamConfig(
        int termLength,
        int maxPublications,
        int queueLength,
        long memoryLength,
        Duration connectTimeout,
        Duration stallTimeout,
        Duration idleTimeout,
        Duration messageTimeout) {
    private static final int MIN_TERM_LENGTH = 64 * 1024;
    private static final int MAX_TERM_LENGTH = 16 * 1024 * 1024;
    private static final int MAX_PUBLICATIONS = 65_536;
    private static final int MAX_QUEUE_LENGTH = 1024 * 1024 * 1024;
    private static final int QUEUES_IN_MEMORY = 4;
    private static final long MAX_MEMORY_LENGTH = 16L * MAX_QUEUE_LENGTH;
    private static final Duration MIN_TIMEOUT = Duration.ofMillis(1);
    private static final Duration MAX_TIMEOUT = Duration.ofHours(1);

    /** @throws InvalidValueException when a component is null or out of range */
    public StreamConfig {
        Arguments.inRange(termLength, MIN_TERM_LENGTH, MAX_TERM_LENGTH, "termLength");
        if (Integer.bitCount(termLength) != 1) {
            throw new InvalidValueException("not a power of two, termLength=" + termLength);
        }
        Arguments.inRange(maxPublications, 1, MAX_PUBLICATIONS, "maxPublications");
        Arguments.inRange(queueLength, 1, MAX_QUEUE_LENGTH, "queueLength");
        Arguments.inRange(memoryLength, (long) QUEUES_IN_MEMORY * queueLength, MAX_MEMORY_LENGTH, "memoryLength");
        timeout(connectTimeout, "connectTimeout");
        timeout(stallTimeout, "stallTimeout");
        timeout(idleTimeout, "idleTimeout");
        timeout(messageTimeout, "messageTimeout");
    }

    static void timeout(final Duration value, final String name) {
        Arguments.inRange(value, MIN_TIMEOUT, MAX_TIMEOUT, name);
    }
}

package io.gossip.sim.network;

import io.gossip.InvalidValueException;
import io.gossip.sim.time.VirtualTime;
import io.gossip.spi.Arguments;
import java.time.Duration;

/**
 * The capacity and queue of one direction of a simulated link. Immutable.
 *
 * @param bytesPerSecond the rate including headers, at least 1
 * @param queueNs the maximum queueing delay, beyond which packets are dropped
 * @param othersNs the minimum queueing delay, caused by background traffic; 0 to {@code queueNs}
 */
public record Bandwidth(long bytesPerSecond, long queueNs, long othersNs) {
    /** A link without a rate limit or queueing. */
    public static final Bandwidth UNLIMITED = new Bandwidth(Long.MAX_VALUE, 0, 0);

    private static final int BYTES_PER_KILOBIT = 125;
    private static final int MAX_KILOBITS = 100_000_000;
    /** Typical for a router without active queue management. */
    private static final Duration USUAL_QUEUE = Duration.ofMillis(500);

    private static final int FILLED_PERCENT = 80;
    private static final int ALL = 100;

    /**
     * Validates the components.
     *
     * @throws InvalidValueException if a component is out of range
     */
    public Bandwidth {
        if (bytesPerSecond < 1 || othersNs < 0 || queueNs < othersNs) {
            throw new InvalidValueException("must be bytesPerSecond >= 1 and 0 <= others <= queue, bytesPerSecond="
                    + bytesPerSecond + " queueNs=" + queueNs + " othersNs=" + othersNs);
        }
    }

    /** {@return a link with the given positive rate in kbit/s, a queue of 500 ms and no background traffic} */
    public static Bandwidth ofKilobits(final int perSecond) {
        Arguments.inRange(perSecond, 1, MAX_KILOBITS, "kilobits");
        return new Bandwidth((long) perSecond * BYTES_PER_KILOBIT, USUAL_QUEUE.toNanos(), 0);
    }

    /** {@return a copy with the given maximum queueing delay and no background traffic} */
    public Bandwidth withQueue(final Duration longestWait) {
        return new Bandwidth(bytesPerSecond, VirtualTime.notNegative(longestWait, "queue"), 0);
    }

    /** {@return a copy in which background traffic keeps the queue four fifths full, but yields bandwidth to the cluster} */
    public Bandwidth filled() {
        return new Bandwidth(bytesPerSecond, queueNs, queueNs / ALL * FILLED_PERCENT);
    }
}

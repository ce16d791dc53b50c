package io.gossip.sim.network;

import io.gossip.InvalidValueException;
import io.gossip.sim.time.VirtualTime;
import io.gossip.spi.Arguments;
import java.time.Duration;

/**
 * How much a link carries one way, and how long packets wait in front of it. Immutable.
 *
 * @param bytesPerSecond rate, headers included, from 1
 * @param queueNs longest wait; a packet that would wait longer is lost
 * @param othersNs how long each packet waits at least, behind what others send, 0 to queueNs
 */
public record Bandwidth(long bytesPerSecond, long queueNs, long othersNs) {
    /** Nobody waits. */
    public static final Bandwidth UNLIMITED = new Bandwidth(Long.MAX_VALUE, 0, 0);

    private static final int BYTES_PER_KILOBIT = 125;
    private static final int MAX_KILOBITS = 100_000_000;
    /** That of a router without queue management. */
    private static final Duration USUAL_QUEUE = Duration.ofMillis(500);

    private static final int FILLED_PERCENT = 80;
    private static final int ALL = 100;

    /** @throws InvalidValueException when a component is out of range */
    public Bandwidth {
        if (bytesPerSecond < 1 || othersNs < 0 || queueNs < othersNs) {
            throw new InvalidValueException("must be bytesPerSecond >= 1 and 0 <= others <= queue, bytesPerSecond="
                    + bytesPerSecond + " queueNs=" + queueNs + " othersNs=" + othersNs);
        }
    }

    /** {@return so many kbit a second, from 1, with a queue of 500 ms that nobody else uses} */
    public static Bandwidth ofKilobits(final int perSecond) {
        Arguments.inRange(perSecond, 1, MAX_KILOBITS, "kilobits");
        return new Bandwidth((long) perSecond * BYTES_PER_KILOBIT, USUAL_QUEUE.toNanos(), 0);
    }

    /** {@return the same with another queue, that nobody else uses} */
    public Bandwidth withQueue(final Duration longestWait) {
        return new Bandwidth(bytesPerSecond, VirtualTime.notNegative(longestWait, "queue"), 0);
    }

    /**
     * {@return the same while a long transfer of somebody else keeps four fifths of the queue full; it gives way to what is sent beside
     * it}
     */
    public Bandwidth filled() {
        return new Bandwidth(bytesPerSecond, queueNs, queueNs / ALL * FILLED_PERCENT);
    }
}

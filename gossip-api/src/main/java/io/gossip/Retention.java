package io.gossip;

import io.gossip.spi.Arguments;
import java.time.Duration;

/**
 * How long data of dead nodes and deleted keys is kept.
 *
 * @param reapAfter how long the values of a failed member stay readable, unless a live member needs their memory. <p>After a start also that of nodes not met since; at most
 *     {@code forgetAfter}. Costs their memory
 * @param forgetAfter how long gossip from other nodes cannot bring back a removed member. A node that was away for longer discards its
 *     replicas and joins afresh. <p>Longer costs memory for each
 * @param tombstoneGrace the age at which this node purges the tombstones of its deleted keys. With a shorter time, peers that were
 *     away must reload the whole record more often. <p>Longer costs their memory
 */
public record Retention(Duration reapAfter, Duration forgetAfter, Duration tombstoneGrace) implements PlainData {
    private static final Duration MIN = Duration.ofMillis(1);
    private static final Duration MAX = Duration.ofDays(3_650);

    /** @throws InvalidValueException when a component is null or out of range, or reapAfter exceeds forgetAfter */
    public Retention {
        Arguments.inRange(reapAfter, MIN, MAX, "reapAfter");
        Arguments.inRange(forgetAfter, MIN, MAX, "forgetAfter");
        Arguments.inRange(tombstoneGrace, MIN, MAX, "tombstoneGrace");
        if (reapAfter.compareTo(forgetAfter) > 0) {
            throw new InvalidValueException(
                    "reapAfter above forgetAfter, reapAfter=" + reapAfter + " forgetAfter=" + forgetAfter);
        }
    }

    /** {@return one hour, one day, one minute} */
    public static Retention defaults() {
        return new Retention(Duration.ofHours(1), Duration.ofDays(1), Duration.ofMinutes(1));
    }
}

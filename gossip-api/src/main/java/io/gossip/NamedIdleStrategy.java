package io.gossip;

import io.gossip.spi.Arguments;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

/** The idle strategies that a setting can name. */
enum NamedIdleStrategy {
    BLOCK,
    BACKOFF,
    YIELD,
    SPIN;

    /** Returns the strategy with that name, in any case, or throws an {@link InvalidValueException} that lists the names. */
    static NamedIdleStrategy parse(final String name) {
        Arguments.notNull(name, "idleStrategy");
        for (final NamedIdleStrategy strategy : values()) {
            if (strategy.name().equalsIgnoreCase(name)) {
                return strategy;
            }
        }
        throw new InvalidValueException("no such idle strategy, idleStrategy='" + Checks.shown(name) + "' known="
                + Arrays.toString(values()).toLowerCase(Locale.ROOT));
    }

    /** Returns a strategy for one thread, or nothing if the thread is to block in the transport. */
    Optional<IdleStrategy> create() {
        return switch (this) {
            case BLOCK -> Optional.empty();
            case BACKOFF -> Optional.of(new BackoffIdleStrategy());
            case YIELD -> Optional.of(new YieldingIdleStrategy());
            case SPIN -> Optional.of(new BusySpinIdleStrategy());
        };
    }
}

package io.gossip.spi;

import io.gossip.InvalidValueException;
import io.gossip.SeedSource;

/**
 * Creates the seed sources of one scheme. Implementations are found with {@link java.util.ServiceLoader}, and are stateless and
 * thread-safe.
 */
public interface SeedSourceProvider {
    /** {@return the lower-case scheme, such as {@code file}, that precedes the first {@code :} or {@code +} of a seed} */
    String scheme();

    /**
     * {@return a new source, which has not been queried yet}
     *
     * @param specification the text after the scheme
     * @throws InvalidValueException if the specification is malformed; the message contains it
     */
    SeedSource open(String specification);
}

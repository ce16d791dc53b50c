package io.gossip.store;

import io.gossip.StoreLimits;
import io.gossip.spi.Arguments;

/** The limit that made a store refuse a peer's record. */
public enum ExceededLimit {
    /** A key is longer than {@link StoreLimits#maxKeyLength}. */
    KEY_LENGTH("maxKeyLength"),
    /** A value is longer than {@link StoreLimits#maxValueLength}. */
    VALUE_LENGTH("maxValueLength"),
    /** An owner has more keys than {@link StoreLimits#maxKeysPerOwner}. */
    KEYS("maxKeysPerOwner"),
    /** All records together take {@link StoreLimits#maxMemory}. */
    MEMORY("maxMemory"),
    /** The JVM has no direct memory left. */
    SYSTEM_MEMORY("-XX:MaxDirectMemorySize");

    private final String setting;

    ExceededLimit(final String setting) {
        this.setting = setting;
    }

    /** {@return the name of the setting or JVM flag} */
    public String setting() {
        return setting;
    }

    /**
     * {@return the value of the limit, or 0 for the JVM's limit}
     *
     * @param limits the store's limits
     */
    public long of(final StoreLimits limits) {
        Arguments.notNull(limits, "limits");
        return switch (this) {
            case KEY_LENGTH -> limits.maxKeyLength();
            case VALUE_LENGTH -> limits.maxValueLength();
            case KEYS -> limits.maxKeysPerOwner();
            case MEMORY -> limits.maxMemory();
            case SYSTEM_MEMORY -> 0;
        };
    }
}

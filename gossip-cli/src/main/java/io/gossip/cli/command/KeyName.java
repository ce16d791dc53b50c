package io.gossip.cli.command;

import io.gossip.StoreKey;

/**
 * A validated store key from the command line.
 *
 * @param text the name of the key
 */
record KeyName(String text) {
    static final String DESCRIPTION = "The key, 1 to 255 bytes of UTF-8.";

    /**
     * Parses an argument.
     *
     * @throws io.gossip.InvalidValueException if it is not a valid key name
     */
    static KeyName parse(final String text) {
        return new KeyName(StoreKey.bytes(text).name());
    }

    @Override
    public String toString() {
        return text;
    }
}

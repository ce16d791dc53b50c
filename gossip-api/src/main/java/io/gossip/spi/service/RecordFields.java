package io.gossip.spi.service;

import io.gossip.spi.name.Names;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads and writes records that consist of positional and named fields, such as {@code up https 8443 zone=eu-1}. */
final class RecordFields {
    private RecordFields() {}

    /** Returns the valid name that follows the prefix of a key, if any. Peers may write arbitrary keys. */
    static Optional<String> nameIn(final String key, final String prefix) {
        final String name = key.startsWith(prefix) ? key.substring(prefix.length()) : "";
        return name.isEmpty() || !Names.isValid(name) ? Optional.empty() : Optional.of(name);
    }

    /** Returns the {@code name=value} fields among the tokens of a record, starting at the given index. */
    static Map<String, String> details(final String[] tokens, final int first) {
        final Map<String, String> details = new TreeMap<>();
        for (final String token : Arrays.asList(tokens).subList(first, tokens.length)) {
            final int equals = token.indexOf('=');
            if (equals > 0) {
                details.put(token.substring(0, equals), token.substring(equals + 1));
            }
        }
        return details;
    }

    static void add(final StringBuilder text, final String name, final String value) {
        if (!value.isEmpty()) {
            text.append(' ').append(name).append('=').append(value);
        }
    }
}

package io.gossip.services.record;

import io.gossip.spi.name.Words;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads and writes records that consist of words and named fields, such as {@code up https 8443 zone=eu-1}. */
final class RecordFields {
    private RecordFields() {}

    /** @return what follows the prefix in a key that this release could have written: members may write any other */
    static Optional<String> nameIn(final String key, final String prefix) {
        final String name = key.startsWith(prefix) ? key.substring(prefix.length()) : "";
        return name.isEmpty() || !Words.isWord(name) ? Optional.empty() : Optional.of(name);
    }

    /**
     * @param words of a record
     * @param first where details begin
     * @return those that have a name
     */
    static Map<String, String> details(final String[] words, final int first) {
        final Map<String, String> details = new TreeMap<>();
        for (final String word : Arrays.asList(words).subList(first, words.length)) {
            final int equals = word.indexOf('=');
            if (equals > 0) {
                details.put(word.substring(0, equals), word.substring(equals + 1));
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

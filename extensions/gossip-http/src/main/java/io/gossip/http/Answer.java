package io.gossip.http;

import java.util.Map;
import java.util.TreeMap;

/**
 * What is sent back.
 *
 * @param status of HTTP
 * @param headers by name
 * @param text in UTF-8
 */
record Answer(int status, Map<String, String> headers, String text) {
    static final int OK = 200;

    private static final String PLAIN = "text/plain; charset=utf-8";

    /** @param type its media type */
    static Answer of(final int status, final String type, final String text) {
        return new Answer(
                status,
                Map.of(
                        "Content-Type", type,
                        // It is about now, and for nobody else's page.
                        "Cache-Control", "no-store",
                        "Cross-Origin-Resource-Policy", "same-origin",
                        "X-Content-Type-Options", "nosniff"),
                text);
    }

    /** @param line for people */
    static Answer plain(final int status, final String line) {
        return of(status, PLAIN, line + "\n");
    }

    Answer with(final String header, final String value) {
        final Map<String, String> more = new TreeMap<>(headers);
        more.put(header, value);
        return new Answer(status, more, text);
    }
}

package io.gossip.http;

import java.util.Map;
import java.util.TreeMap;

/**
 * An HTTP response.
 *
 * @param status the status code
 * @param headers the headers by name
 * @param text the body, which is sent as UTF-8
 */
record Response(int status, Map<String, String> headers, String text) {
    static final int OK = 200;

    private static final String PLAIN = "text/plain; charset=utf-8";

    /** Returns a response with the given media type. */
    static Response of(final int status, final String type, final String text) {
        return new Response(
                status,
                Map.of(
                        "Content-Type", type,
                        // Responses describe the current state, and other sites must not embed them.
                        "Cache-Control", "no-store",
                        "Cross-Origin-Resource-Policy", "same-origin",
                        "X-Content-Type-Options", "nosniff"),
                text);
    }

    /** Returns a response with one line of plain text. */
    static Response plain(final int status, final String line) {
        return of(status, PLAIN, line + "\n");
    }

    Response with(final String header, final String value) {
        final Map<String, String> more = new TreeMap<>(headers);
        more.put(header, value);
        return new Response(status, more, text);
    }
}

package io.gossip.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/** The status page, a single HTML file that polls {@code cluster.json}. */
final class Page {
    /** Loaded at the first request. */
    static final Response RESPONSE = load();

    private Page() {}

    private static Response load() {
        final String html;
        try (InputStream in = Page.class.getResourceAsStream("page.html")) {
            html = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return Response.of(Response.OK, "text/html; charset=utf-8", html)
                .with("Content-Security-Policy", policy(html))
                .with("Referrer-Policy", "no-referrer");
    }

    /** Returns a content security policy that allows only the page's own script and style, so that text from peers cannot run. */
    private static String policy(final String html) {
        return "default-src 'none'; script-src " + hash(html, "script") + "; style-src " + hash(html, "style")
                + "; connect-src 'self'; img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
    }

    /** Hashes the content of an element, as https://www.w3.org/TR/CSP3/ specifies. */
    private static String hash(final String html, final String tag) {
        final int begin = html.indexOf('<' + tag + '>') + tag.length() + 2;
        final byte[] content =
                html.substring(begin, html.indexOf("</" + tag + '>', begin)).getBytes(StandardCharsets.UTF_8);
        try {
            final byte[] digest = MessageDigest.getInstance("SHA-256").digest(content);
            return "'sha256-" + Base64.getEncoder().encodeToString(digest) + '\'';
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}

package io.gossip.http;

import com.sun.net.httpserver.HttpExchange;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * What matters of a request.
 *
 * @param method for example {@code GET}
 * @param path without what follows a question mark
 * @param isAllowed false for a page from elsewhere that has led a browser of this machine here, under a name of its own (DNS rebinding):
 *     only this machine may ask, and this one was asked under another machine's name
 * @param isFromHere whether it came from this machine, and not by such a page
 */
record Request(String method, String path, boolean isAllowed, boolean isFromHere) {
    private static final Pattern PORT = Pattern.compile(":[0-9]*$");
    private static final Pattern LOOPBACK =
            Pattern.compile("localhost|.+\\.localhost|127(\\.[0-9]{1,3}){3}|\\[::1]|\\[0:0:0:0:0:0:0:1]");

    /**
     * @param ownName under which the server was told to listen
     * @param isLoopback whether only this machine reaches it
     */
    static Request of(final HttpExchange exchange, final String ownName, final boolean isLoopback) {
        final boolean isLocalName = isLocal(exchange.getRequestHeaders().get("Host"), ownName);
        return new Request(
                exchange.getRequestMethod(),
                String.valueOf(exchange.getRequestURI().getPath()),
                isLocalName || !isLoopback,
                isLocalName && exchange.getRemoteAddress().getAddress().isLoopbackAddress());
    }

    /**
     * @param hosts the headers of that name, null for none: every browser sends one
     * @return whether all name this machine, as it calls itself
     */
    static boolean isLocal(final List<String> hosts, final String ownName) {
        return hosts == null || hosts.stream().allMatch(host -> isLocal(host, ownName));
    }

    /** @return whether only this machine reaches that host, an IPv6 literal without brackets */
    static boolean isLoopback(final String host) {
        return LOOPBACK.matcher(host.indexOf(':') < 0 ? host : '[' + host + ']').matches();
    }

    private static boolean isLocal(final String host, final String ownName) {
        final String name = PORT.matcher(host).replaceFirst("").toLowerCase(Locale.ROOT);
        return LOOPBACK.matcher(name).matches() || name.equalsIgnoreCase(ownName);
    }
}

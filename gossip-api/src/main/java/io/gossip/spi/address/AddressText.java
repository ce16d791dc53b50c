package io.gossip.spi.address;

import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.spi.Arguments;
import io.gossip.spi.file.CommaList;
import io.gossip.spi.file.SettingLog;
import io.gossip.spi.file.SettingWarnings;
import io.gossip.spi.file.TextFile;

/**
 * An address as it is written in a setting. In addition to the forms of {@link NodeAddress#parse}, the port may be missing, an IPv4
 * address may be in brackets, an IPv6 address may be bare, and the host may be a network or empty. Nothing is resolved here.
 *
 * @param host a name, an IP literal without brackets, a network such as {@code 10.0.0.0/8}, or empty for all addresses
 * @param port 0 to 65535, or {@link #NO_PORT}
 */
public record AddressText(String host, int port) {
    /** The port of a seed or a bind address that names none. */
    public static final int DEFAULT_PORT = 7_946;

    /** The port of a text that names none. */
    public static final int NO_PORT = -1;

    private static final int MAX_PORT_DIGITS = 5;

    /** Rejects a null host. */
    public AddressText {
        Arguments.notNull(host, "host");
    }

    /** Returns the text of a complete address. */
    public static AddressText of(final NodeAddress address) {
        return new AddressText(Arguments.notNull(address, "address").host(), address.port());
    }

    /**
     * Parses an address. A bare IPv6 address never has a port.
     *
     * @throws InvalidValueException if it is malformed; the message shows the text and the accepted forms
     */
    public static AddressText parse(final String text) {
        final String bare = TextFile.strip(Arguments.notNull(text, "address"));
        try {
            return of(NodeAddress.parse(bare));
        } catch (final InvalidValueException e) {
            final AddressText address = parseOrNull(bare);
            if (address == null) {
                throw new InvalidValueException(
                        "not of the form host, host:port or [ipv6]:port with a port up to " + NodeAddress.MAX_PORT
                                + ", address='" + SettingLog.shown(text) + "'"
                                + adviceForPort(bare),
                        e);
            }
            return address;
        }
    }

    private static String adviceForPort(final String text) {
        return withPortOrNull("", ":" + text) == null
                ? ""
                : ": write the host before the port, as in 127.0.0.1:" + text + "; only bind and http accept :" + text;
    }

    /** Parses the forms that {@link NodeAddress#parse} rejects. */
    private static AddressText parseOrNull(final String text) {
        if (text.startsWith("[")) {
            final int end = text.indexOf(']');
            final String host = end < 0 ? "" : text.substring(1, end);
            return isLiteral(host) || isNetwork(host) ? withPortOrNull(host, text.substring(end + 1)) : null;
        }
        final int slash = text.indexOf('/');
        if (slash >= 0) {
            final int colon = text.indexOf(':', slash);
            final String host = colon < 0 ? text : text.substring(0, colon);
            return isNetwork(host) ? withPortOrNull(host, text.substring(host.length())) : null;
        }
        if (isLiteral(text) || isName(text)) {
            return new AddressText(text, NO_PORT);
        }
        return text.isEmpty() ? null : withPortOrNull("", text);
    }

    /** @param rest what follows the host: nothing, or a colon and the port */
    private static AddressText withPortOrNull(final String host, final String rest) {
        if (rest.isEmpty()) {
            return new AddressText(host, NO_PORT);
        }
        final String digits = rest.substring(1);
        final boolean isPort = rest.charAt(0) == ':'
                && isDigits(digits)
                && digits.length() <= MAX_PORT_DIGITS
                && Integer.parseInt(digits) <= NodeAddress.MAX_PORT;
        return isPort ? new AddressText(host, Integer.parseInt(digits)) : null;
    }

    /** The zone of an IPv6 address is not checked against the interfaces, which may appear later. */
    private static boolean isLiteral(final String host) {
        final int zone = host.indexOf('%');
        if (zone < 0) {
            return IpLiteral.parseOrNull(host) != null;
        }
        final String address = host.substring(0, zone);
        final String name = host.substring(zone + 1);
        return address.indexOf(':') >= 0 && isLiteral(address) && (isName(name) || isDigits(name));
    }

    private static boolean isNetwork(final String host) {
        try {
            IpNetwork.parse(host);
            return true;
        } catch (final InvalidValueException e) {
            return false;
        }
    }

    /** A name needs a letter. The JDK would read {@code 7946} and {@code 10.0.5} as IPv4 addresses. */
    private static boolean isName(final String host) {
        return host.length() <= NodeAddress.MAX_HOST_LENGTH
                && host.chars().allMatch(c -> Character.isLetterOrDigit(c) || c == '.' || c == '-' || c == '_')
                && host.chars().anyMatch(Character::isLetter);
    }

    private static boolean isDigits(final String text) {
        return !text.isEmpty() && text.chars().allMatch(c -> c >= '0' && c <= '9');
    }

    /** Returns a warning with a remedy if an address, or one in a comma-separated list, is probably a mistake, otherwise null. */
    public static String warningOrNull(final String addresses) {
        for (final String text : CommaList.split(addresses)) {
            final int colon = text.lastIndexOf(':');
            if (colon > text.indexOf(':') && isLiteral(text) && endsLikeAPort(text, colon)) {
                return "an IPv6 address without brackets has no port, so " + text.substring(colon + 1)
                        + " is part of the address: write [address]:port, or [" + text + "] if that is intended";
            }
        }
        return SettingWarnings.placeholderWarningOrNull(addresses);
    }

    /** Many addresses end with decimal digits, as {@code fd00::12} does, so the rest must be an address too. */
    private static boolean endsLikeAPort(final String literal, final int colon) {
        final String group = literal.substring(colon + 1);
        return group.equals(Integer.toString(DEFAULT_PORT))
                || (group.length() > 1 && isDigits(group) && isLiteral(literal.substring(0, colon)));
    }

    /** Returns whether the host is a network. */
    public boolean isNetwork() {
        return host.indexOf('/') >= 0;
    }

    /** Returns the port, or the given one if the text names none. */
    public int portOr(final int defaultPort) {
        return port == NO_PORT ? defaultPort : port;
    }
}

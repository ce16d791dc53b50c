package io.gossip.spi.address;

import io.gossip.InvalidValueException;
import io.gossip.spi.Arguments;
import io.gossip.spi.PlainText;
import java.net.InetAddress;

/** A CIDR block such as {@code 10.0.0.0/8}. Immutable. */
public final class IpNetwork {
    private final byte[] address;
    private final int prefixLength;

    private IpNetwork(final byte[] address, final int prefixLength) {
        this.address = address;
        this.prefixLength = prefixLength;
    }

    /**
     * Parses an IP address with an optional prefix length. Without one, the block has a single address.
     *
     * @throws InvalidValueException if the text is malformed
     */
    public static IpNetwork parse(final String text) {
        final int slash = Arguments.notNull(text, "network").indexOf('/');
        final InetAddress address = IpLiteral.parseOrNull(slash < 0 ? text : text.substring(0, slash));
        if (address != null) {
            final byte[] bytes = address.getAddress();
            final int bits = bytes.length * Byte.SIZE;
            final int length = slash < 0 ? bits : numberOrMinusOne(text.substring(slash + 1));
            if (length >= 0 && length <= bits) {
                return new IpNetwork(bytes, length);
            }
        }
        throw new InvalidValueException(
                "must be a network like 10.0.0.0/8 or fd00::/8, network='" + PlainText.of(text) + "'");
    }

    private static int numberOrMinusOne(final String digits) {
        final boolean isNumber = !digits.isEmpty()
                && digits.length() <= 3
                && digits.chars().allMatch(digit -> digit >= '0' && digit <= '9');
        return isNumber ? Integer.parseInt(digits) : -1;
    }

    /** Returns whether the host is an IP address in this block; false for a host name. */
    public boolean contains(final String host) {
        final InetAddress other = IpLiteral.parseOrNull(host);
        if (other == null) {
            return false;
        }
        final byte[] bytes = other.getAddress();
        if (bytes.length != address.length) {
            return false;
        }
        for (int bit = 0; bit < prefixLength; bit++) {
            final int mask = 0x80 >> bit % Byte.SIZE;
            if (((bytes[bit / Byte.SIZE] ^ address[bit / Byte.SIZE]) & mask) != 0) {
                return false;
            }
        }
        return true;
    }
}

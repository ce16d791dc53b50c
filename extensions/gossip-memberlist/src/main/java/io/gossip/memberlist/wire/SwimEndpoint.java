package io.gossip.memberlist.wire;

/**
 * A member's IP address and port in wire form.
 *
 * @param ip 4 or 16 bytes, or empty if unspecified
 * @param port 0 to 65,535
 */
public record SwimEndpoint(Bytes ip, int port) {
    /** The unspecified endpoint. */
    public static final SwimEndpoint NONE = new SwimEndpoint(Bytes.EMPTY, 0);

    private static final int IPV4_LENGTH = 4;
    private static final int IPV6_LENGTH = 16;

    /** Returns text such as {@code 10.0.0.1:7946} or {@code [fd00:0:0:0:0:0:0:1]:7946}, or an empty string if the endpoint is unusable. */
    public String toText() {
        if (!isUsable()) {
            return "";
        }
        final boolean isIpv4 = ip.length() == IPV4_LENGTH;
        final StringBuilder text = new StringBuilder(isIpv4 ? "" : "[");
        for (int i = 0; i < ip.length(); i += isIpv4 ? 1 : 2) {
            final int high = ip.byteAt(i) & 0xFF;
            text.append(i == 0 ? "" : isIpv4 ? "." : ":");
            text.append(isIpv4 ? high : Integer.toHexString(high << Byte.SIZE | (ip.byteAt(i + 1) & 0xFF)));
        }
        return text.append(isIpv4 ? ":" : "]:").append(port).toString();
    }

    /** Returns whether this is a valid destination. */
    public boolean isUsable() {
        return port > 0 && port <= 0xFFFF && (ip.length() == IPV4_LENGTH || ip.length() == IPV6_LENGTH);
    }
}

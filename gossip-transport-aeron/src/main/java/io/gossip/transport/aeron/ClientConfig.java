package io.gossip.transport.aeron;

import io.gossip.InvalidValueException;
import io.gossip.spi.Arguments;
import io.gossip.transport.aeron.driver.DriverSettings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.agrona.SystemUtil;

/**
 * The options that fit the transport into an application's own use of Aeron.
 *
 * @param packetStreamId the stream id of best-effort packets on UDP channels. Use the same value on all nodes
 * @param messageStreamId the stream id of reliable messages on UDP channels. Use the same value on all nodes
 * @param channelParameters parameters added to every UDP channel, written as in an Aeron URI
 * @param threadingMode the threading mode of an embedded driver. With {@code INVOKER} the nodes' threads run it; {@code SHARED}, {@code
 *     SHARED_NETWORK} and {@code DEDICATED} give it one, three and four threads
 * @param checkVersion whether a version of Aeron that is too old or does not fit its libraries is refused, and a newer one is reported
 * @param tcpPort the TCP port through which peers detect the exit of this process: a number, 0 for any free port, or {@code bind} for
 *     the number of the UDP port
 * @param isTermFixed whether the user has set the term length, which rules out wide publications in both directions
 */
record ClientConfig(
        int packetStreamId,
        int messageStreamId,
        String channelParameters,
        String threadingMode,
        boolean checkVersion,
        String tcpPort,
        boolean isTermFixed) {
    static final String BIND_PORT = "bind";

    private static final int MAX_PORT = 65_535;
    private static final int AERON_WINDOW_LENGTH = 128 * 1024;
    private static final String WINDOW = "rcv-wnd";
    private static final String RECEIVE_BUFFER = "so-rcvbuf";
    private static final List<String> THREADING_MODES =
            List.of(DriverSettings.INVOKER, "SHARED", "SHARED_NETWORK", "DEDICATED");

    /** The parameters that the transport sets itself, or that would change which peer a channel reaches. */
    private static final List<String> RESERVED = List.of(
            "endpoint", "interface", "control", "control-mode", "tags", "session-id", "reliable", "term-length", "mtu");

    ClientConfig {
        Arguments.inRange(packetStreamId, 1, Integer.MAX_VALUE, "packetStreamId");
        Arguments.inRange(messageStreamId, 1, Integer.MAX_VALUE, "messageStreamId");
        if (packetStreamId == messageStreamId) {
            throw new InvalidValueException("the two lanes need different stream ids, packetStreamId=" + packetStreamId
                    + " messageStreamId=" + messageStreamId);
        }
        if (!THREADING_MODES.contains(threadingMode)) {
            throw new InvalidValueException(
                    "unknown threading mode, threadingMode='" + threadingMode + "' known=" + THREADING_MODES);
        }
        if (!tcpPort.equals(BIND_PORT) && !(tcpPort.matches("\\d{1,5}") && Integer.parseInt(tcpPort) <= MAX_PORT)) {
            throw new InvalidValueException(
                    "invalid TCP port, tcpPort='" + tcpPort + "'; use 1 to 65535, 0 for any free port, or bind");
        }
        parse(channelParameters);
    }

    int tcpPortFor(final int udpPort) {
        return tcpPort.equals(BIND_PORT) ? udpPort : Integer.parseInt(tcpPort);
    }

    /** Returns the text to append to the URI of a UDP channel, including the leading separator. */
    String channelSuffix() {
        final Map<String, String> parameters = parse(channelParameters);
        parameters.putIfAbsent("alias", Route.ALIAS);
        parameters.putIfAbsent("sparse", "false");
        return parameters.entrySet().stream()
                .map(parameter -> "|" + parameter.getKey() + "=" + parameter.getValue())
                .collect(Collectors.joining());
    }

    /**
     * Returns the parameters that let a subscription's window cover half of the longest term, each with its leading separator. Aeron refuses
     * a window that exceeds the socket's buffer, so the buffer grows with it. A window or a buffer that the user has chosen is kept.
     *
     * <p>Wide publications count only with an embedded driver. On another one, the application may subscribe to the same endpoint, and
     * the driver refuses a subscription that does not fit the socket's buffer.
     */
    String windowParameters(final int configuredTermLength, final boolean isEmbedded) {
        final int termLength = isTermFixed || !isEmbedded ? configuredTermLength : WideBudget.TERM_LENGTH;
        final Map<String, String> given = parse(channelParameters);
        if (termLength / 2 <= AERON_WINDOW_LENGTH
                || given.containsKey(WINDOW)
                || System.getProperty("aeron.rcv.initial.window.length") != null) {
            return "";
        }
        if (!given.containsKey(RECEIVE_BUFFER)) {
            final int bufferLength = Math.max(termLength, SystemUtil.getSizeAsInt("aeron.socket.so_rcvbuf", 0));
            return "|" + WINDOW + "=" + termLength / 2 + "|" + RECEIVE_BUFFER + "=" + bufferLength;
        }
        try {
            final long window =
                    Math.min(termLength / 2, SystemUtil.parseSize(RECEIVE_BUFFER, given.get(RECEIVE_BUFFER)));
            return window > AERON_WINDOW_LENGTH ? "|" + WINDOW + "=" + window : "";
        } catch (final NumberFormatException e) {
            // The driver refuses the value, with the same message as for any term length.
            return "";
        }
    }

    private static Map<String, String> parse(final String text) {
        final Map<String, String> parameters = new LinkedHashMap<>();
        if (text.isEmpty()) {
            return parameters;
        }
        for (final String parameter : text.split("\\|", -1)) {
            if (!parameter.matches("[\\w.-]+=.+")) {
                throw new InvalidValueException("malformed channel parameter, channelParameters='" + text
                        + "'; write them like so-sndbuf=2m|so-rcvbuf=2m");
            }
            final String name = parameter.substring(0, parameter.indexOf('='));
            if (RESERVED.contains(name)) {
                throw new InvalidValueException("the transport controls the channel parameter '" + name
                        + "', channelParameters='" + text
                        + "'; remove it (termLength and maxPacketLength set term-length and mtu)");
            }
            if (name.endsWith("-ts-offset")) {
                throw new InvalidValueException("the channel parameter '" + name
                        + "' would overwrite the transport's data with a timestamp, channelParameters='" + text
                        + "'; remove it");
            }
            parameters.put(name, parameter.substring(name.length() + 1));
        }
        return parameters;
    }
}

package io.gossip.http;

import io.gossip.NodeAddress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;

/** Says what it is told to a server, byte for byte, and reads until that hangs up. */
final class WebClient {
    private WebClient() {}

    /** @return the whole answer, with its headers */
    static String get(final NodeAddress server, final String path) {
        return say(server, "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
    }

    /** @return what follows the headers */
    static String body(final String answer) {
        return answer.substring(answer.indexOf("\r\n\r\n") + 4);
    }

    /** @throws UncheckedIOException when nobody listens there */
    static String say(final NodeAddress server, final String request) {
        try (Socket socket = new Socket(server.host(), server.port())) {
            final ByteArrayOutputStream answer = new ByteArrayOutputStream();
            try {
                socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
                socket.getInputStream().transferTo(answer);
            } catch (final SocketException e) {
                // It hung up without having read all.
            }
            return answer.toString(StandardCharsets.UTF_8);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @return how often the server took a part, with a thousand times what was given, until it hung up */
    static int pour(final NodeAddress server, final String beginning, final String part) {
        final byte[] much = part.repeat(1_000).getBytes(StandardCharsets.UTF_8);
        int count = 0;
        try (Socket socket = new Socket(server.host(), server.port())) {
            socket.getOutputStream().write(beginning.getBytes(StandardCharsets.UTF_8));
            while (true) {
                socket.getOutputStream().write(much);
                count++;
            }
        } catch (final IOException e) {
            return count;
        }
    }
}

package io.gossip.core.net.tcp;

import io.gossip.core.net.frame.FrameDescriptor;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/**
 * The client's side of an exchange of greetings on one connection. A proxy accepts a connection before it has reached the node, so only
 * the answer shows that a node is there. Not thread-safe.
 */
public final class Handshake {
    private final ByteBuffer greeting;
    private final long expected;
    /** The extra byte reveals an echo of the greeting, which begins like the answer. A socket that is connected to itself reads one. */
    private final ByteBuffer answer = ByteBuffer.allocate(FrameDescriptor.PREAMBLE_LENGTH + 1);

    /**
     * Creates a handshake that has not begun.
     *
     * @param greeting the bytes to send, which are not copied
     * @param expected the preamble with which the peer must answer, in little endian
     */
    public Handshake(final byte[] greeting, final long expected) {
        this.greeting = ByteBuffer.wrap(greeting);
        this.expected = expected;
    }

    /**
     * Sends the greeting on the first call, and reads the answer on later ones.
     *
     * @param channel a connected, non-blocking channel
     * @return whether the whole answer has arrived
     * @throws IOException if the connection has ended, or the answer is wrong
     */
    public boolean tryComplete(final SocketChannel channel) throws IOException {
        if (greeting.hasRemaining()) {
            // The send buffer of a new connection is far larger than a greeting.
            channel.write(greeting);
            return false;
        }
        if (channel.read(answer) < 0) {
            throw new ProtocolException("the connection ended before the greeting");
        }
        for (int i = 0; i < answer.position(); i++) {
            if (i == FrameDescriptor.PREAMBLE_LENGTH || answer.get(i) != FrameDescriptor.preambleByte(expected, i)) {
                throw new ProtocolException("the peer answered with an unknown greeting");
            }
        }
        return answer.position() == FrameDescriptor.PREAMBLE_LENGTH;
    }
}

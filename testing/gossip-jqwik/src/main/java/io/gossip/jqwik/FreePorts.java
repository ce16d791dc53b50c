package io.gossip.jqwik;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;

/**
 * Finds loopback ports for tests that must know a port before they bind it. The ports lie below the ephemeral range, so the system
 * does not give one to another socket in the meantime. Thread-safe.
 */
public final class FreePorts {
    private static final int FIRST = 12_000;
    private static final int COUNT = 15_000;

    /** Separates the ports of processes with adjacent ids. */
    private static final int STRIDE = 211;

    private static long position = ProcessHandle.current().pid() * STRIDE;

    private FreePorts() {}

    /** {@return a port that is free for both UDP and TCP} Successive calls return different ports. */
    public static synchronized int next() {
        for (int i = 0; i < COUNT; i++) {
            final int port = FIRST + (int) (position++ % COUNT);
            try (DatagramSocket udp = new DatagramSocket(port, InetAddress.getLoopbackAddress());
                    ServerSocket tcp = new ServerSocket()) {
                tcp.bind(udp.getLocalSocketAddress());
                return port;
            } catch (final BindException e) {
                // Another socket has this port.
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        throw new IllegalStateException("no port is free, first=" + FIRST + " count=" + COUNT);
    }
}

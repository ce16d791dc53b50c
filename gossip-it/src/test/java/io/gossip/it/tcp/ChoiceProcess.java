package io.gossip.it.tcp;

import io.gossip.Gossiper;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportConfiguration;
import io.gossip.spi.TransportProvider;
import io.gossip.transport.udp.UdpTransportProvider;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;

/** Starts a node that names no transport, and prints whether it has bound its port for UDP. */
public final class ChoiceProcess {
    private ChoiceProcess() {}

    /** An application's own transport that has the name of the library's. It uses UDP, so that the two can be told apart. */
    public static final class OwnProvider implements TransportProvider {
        @Override
        public String name() {
            return "tcp";
        }

        @Override
        public Transport open(final TransportConfiguration configuration) {
            return new UdpTransportProvider().open(configuration);
        }
    }

    /** The argument is the port. */
    public static void main(final String[] arguments) throws IOException {
        try (Gossiper node =
                Gossiper.node("a").bind("127.0.0.1:" + arguments[0]).build()) {
            node.start();
            new DatagramSocket(node.address().port(), InetAddress.getLoopbackAddress()).close();
            System.out.println("without UDP");
        } catch (final BindException e) {
            System.out.println("with UDP");
        }
    }
}

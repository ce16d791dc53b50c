package io.gossip.transport.aeron;

import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.StoreKey;
import io.gossip.spi.TransportException;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs three nodes with whatever version of Aeron is on the class path, and prints the outcome. The arguments are transport options, as
 * {@code name=value}. Two nodes use IPC between them. The third uses UDP, and its port is taken when it first tries to start.
 */
final class ThreeNodesMain {
    private static final StoreKey<String> KEY = StoreKey.utf8("value");

    private ThreeNodesMain() {}

    public static void main(final String[] options) throws IOException {
        final List<Gossiper> nodes = new ArrayList<>();
        try {
            try (DatagramSocket other = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
                nodes.add(node("a", "1", 0, options));
                nodes.add(node("b", "1", 0, options));
                nodes.add(node("c", "0", other.getLocalPort(), options));
                nodes.get(0).start();
                nodes.get(1).start(nodes.get(0).address());
                tryStartOnTakenPort(nodes.get(2));
            }
            nodes.get(2).start(nodes.get(0).address());
            nodes.forEach(node -> node.updateSelf(KEY, "x".repeat(20_000)));
            System.out.println("replicated="
                    + nodes.stream()
                            .allMatch(node ->
                                    node.await(store -> store.values(KEY).size() == 3, Duration.ofSeconds(30))));
            System.out.println(
                    "usedIpc=" + (nodes.get(0).counters().get("transport publications over the driver's memory") > 0));
        } catch (final TransportException e) {
            System.out.println("refused: " + e.getMessage());
        } finally {
            nodes.forEach(Gossiper::close);
        }
    }

    private static void tryStartOnTakenPort(final Gossiper node) {
        try {
            node.start();
            System.out.println("taken port: started");
        } catch (final TransportException e) {
            System.out.println("taken port: " + e.getMessage());
        }
    }

    private static Gossiper node(final String id, final String ipc, final int port, final String[] options) {
        final GossiperBuilder builder =
                Gossiper.node(id).transport("aeron").bind("127.0.0.1:" + port).transportOption("ipc", ipc);
        for (final String option : options) {
            builder.transportOption(
                    option.substring(0, option.indexOf('=')), option.substring(option.indexOf('=') + 1));
        }
        return builder.build();
    }
}

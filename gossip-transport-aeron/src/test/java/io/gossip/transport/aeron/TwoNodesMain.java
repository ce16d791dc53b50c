package io.gossip.transport.aeron;

import io.gossip.Gossiper;
import io.gossip.StoreKey;
import io.gossip.spi.TransportException;
import java.time.Duration;
import java.util.List;

/** Replicates a value over IPC and over UDP with whatever version of Aeron is on the class path, and prints the outcome. */
final class TwoNodesMain {
    private static final StoreKey<String> KEY = StoreKey.utf8("role");

    private TwoNodesMain() {}

    public static void main(final String[] arguments) {
        try {
            for (final String ipc : List.of("1", "0")) {
                try (Gossiper a = node("a", ipc, arguments[0]);
                        Gossiper b = node("b", ipc, arguments[0])) {
                    a.start();
                    b.start(a.address());
                    a.updateSelf(KEY, "primary");
                    final boolean hasArrived =
                            b.await(store -> store.value(a.nodeId(), KEY).isPresent(), Duration.ofSeconds(30));
                    System.out.println("ipc=" + ipc + " arrived=" + hasArrived);
                }
            }
        } catch (final TransportException e) {
            System.out.println("refused: " + e.getMessage());
        }
    }

    private static Gossiper node(final String id, final String ipc, final String folder) {
        return Gossiper.node(id)
                .transport("aeron")
                .transportOption("ipc", ipc)
                .transportOption("embeddedDirectory", folder)
                .build();
    }
}

package io.gossip.example;

import io.gossip.Gossiper;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;

/** A service registry without a server: each process publishes its endpoint and prints the endpoints of all live members. */
public final class Registry {
    private static final StoreKey<String> ENDPOINT = StoreKey.utf8("endpoint");

    private Registry() {}

    /** Takes the node id, the address to listen on, the endpoint to publish, and optionally the address of a seed. */
    public static void main(final String[] arguments) throws InterruptedException {
        final Gossiper node = Gossiper.node(arguments[0])
                .bind(arguments[1])
                .expectedMembers(2)
                .awaitRecords(Duration.ofSeconds(5))
                .build();
        // Before start, so that the endpoint is there when the node joins.
        register(node, arguments[2], System.out::println);
        if (arguments.length > 3) {
            node.start(NodeAddress.parse(arguments[3]));
        } else {
            node.start();
        }
        Thread.currentThread().join();
    }

    /** Publishes the endpoint, and calls the listener with all endpoints now and after every change. */
    static void register(final Gossiper node, final String endpoint, final Consumer<Map<NodeId, String>> listener) {
        node.updateSelf(ENDPOINT, endpoint);
        node.watch(ENDPOINT, listener);
    }
}

package io.gossip.transport.aeron;

import static io.gossip.testkit.transport.TransportPeer.bytes;

import io.gossip.GossipKeys;
import io.gossip.Gossiper;
import io.gossip.NodeAddress;
import io.gossip.StoreKey;
import io.gossip.jqwik.FreePorts;
import io.gossip.testkit.transport.TransportPeer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Replicates a megabyte between two encrypted nodes over a long link, and prints the outcome. The argument is the driver's folder. */
final class RemoteNodesMain {
    private static final int VALUES = 25;
    private static final String KEY = GossipKeys.newKey();

    private RemoteNodesMain() {}

    public static void main(final String[] arguments) throws IOException {
        try (DelayingRelay toA = new DelayingRelay();
                DelayingRelay toB = new DelayingRelay();
                Gossiper a = start("a", toA, List.of(), arguments[0]);
                Gossiper b = start("b", toB, List.of(toA.entrance()), arguments[0])) {
            a.updateSelf(batch -> {
                for (int i = 1; i <= VALUES; i++) {
                    batch.put(StoreKey.bytes("value" + i), bytes(i, 40_000));
                }
            });
            final StoreKey<byte[]> last = StoreKey.bytes("value" + VALUES);
            final long deadlineNs = System.nanoTime() + 2 * TransportPeer.PATIENCE_NS;
            while (b.values(last).isEmpty() && System.nanoTime() < deadlineNs) {
                toA.relay();
                toB.relay();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            }
            System.out.println("replicated=" + !b.values(last).isEmpty() + " widened="
                    + (a.counters().get("transport publications widened") > 0) + " errors="
                    + a.counters().get("transport errors of Aeron"));
        }
    }

    private static Gossiper start(
            final String id, final DelayingRelay relay, final List<NodeAddress> seeds, final String folder)
            throws IOException {
        final int port = FreePorts.next();
        relay.leadTo(port);
        final Gossiper node = Gossiper.node(id)
                .transport("aeron")
                .bind("127.0.0.1:" + port)
                .advertise(relay.entrance().toString())
                .seeds(seeds.stream().map(NodeAddress::toString).toArray(String[]::new))
                .expectedMembers(2)
                .joinTime(Duration.ZERO)
                .keys(KEY)
                .transportOption("ipc", "0")
                .transportOption("embeddedDirectory", folder)
                .build();
        node.start();
        return node;
    }
}

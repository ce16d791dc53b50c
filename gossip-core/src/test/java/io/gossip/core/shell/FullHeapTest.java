package io.gossip.core.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Generation;
import io.gossip.GossipEvent;
import io.gossip.Gossiper;
import io.gossip.KeyPrefix;
import io.gossip.MembershipMode;
import io.gossip.NodeId;
import io.gossip.NodeInfo;
import io.gossip.NodeStatus;
import io.gossip.PrefixListener;
import io.gossip.StoreKey;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs listeners on a full heap, in a JVM of their own. */
@Tag("long")
@Tag("platform")
class FullHeapTest {
    @Test
    void shouldDeliverEveryKeyOnceTheHeapHasRoomAgain(@TempDir final Path directory) throws Exception {
        final List<String> options = new ArrayList<>(ChildProcess.onClassPath());
        options.add("-Xmx16m");
        final ChildProcess.Said said = ChildProcess.run(directory, ChildProcess.command(options, Child.class));
        assertEquals("subscription=20 prefix=20 watch=1", said.out().strip(), said.err());
    }

    /** Its listeners allocate nothing, so every failure is in the library. */
    static final class Child implements PrefixListener<byte[]> {
        private static final NodeId PEER = NodeId.of("peer");
        private static final int KEYS = 20;

        private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
        private final Map<String, NodeInfo.Entry> record = new HashMap<>();
        private Object[] ballast;
        private int subscribed;
        private int prefixed;
        private int watched;

        public static void main(final String[] arguments) throws InterruptedException {
            new Child().run();
        }

        private void run() throws InterruptedException {
            try (Gossiper node = Gossiper.node("self")
                    .membershipMode(MembershipMode.MANAGED)
                    .listenerExecutor(tasks::add)
                    .build()) {
                node.addNode(PEER, NodeStatus.UP, true, "");
                node.subscribe(
                        event -> subscribed = event instanceof GossipEvent.KeysChanged change
                                ? subscribed + change.values().size()
                                : 0,
                        IntStream.range(0, KEYS).mapToObj(i -> "k" + i).collect(Collectors.toSet()));
                node.subscribeToPrefix(KeyPrefix.bytes("k"), this);
                node.watch(StoreKey.bytes("k" + (KEYS - 1)), values -> watched = values.size());
                addKey(node);
                while (!tasks.isEmpty()) {
                    tasks.remove().run();
                }
                while (record.size() < KEYS) {
                    addKey(node);
                }
                runOnFullHeap(new Runnable[] {tasks.remove(), tasks.remove(), tasks.remove()});
                // No timer could start on the full heap, and a stopped node has no duty cycle that retries.
                node.updateNodeStatus(PEER, NodeStatus.NOT_IN_QUORUM);
                while (subscribed < KEYS || prefixed < KEYS || watched < 1) {
                    tasks.take().run();
                }
                System.out.println("subscription=" + subscribed + " prefix=" + prefixed + " watch=" + watched);
            }
        }

        private void addKey(final Gossiper node) {
            record.put("k" + record.size(), NodeInfo.Entry.of(record.size() + 1L, new byte[1_000]));
            node.update(Map.of(
                    PEER,
                    new NodeInfo(
                            PEER,
                            new Generation(1, 1),
                            record.size(),
                            0,
                            record,
                            NodeStatus.UP,
                            true,
                            "",
                            Optional.empty(),
                            Instant.EPOCH)));
        }

        private void runOnFullHeap(final Runnable[] drains) {
            for (int length = 1 << 16; length > 0; ) {
                try {
                    final Object[] more = new Object[length];
                    more[0] = ballast;
                    ballast = more;
                } catch (final OutOfMemoryError e) {
                    length /= 16;
                }
            }
            for (final Runnable drain : drains) {
                drain.run();
            }
            ballast = null;
        }

        @Override
        public void onPut(final NodeId owner, final String suffix, final byte[] value) {
            prefixed++;
        }

        @Override
        public void onRemove(final NodeId owner, final String suffix) {
            prefixed--;
        }
    }
}

package io.gossip.it;

import io.gossip.BackPressureException;
import io.gossip.GossipIntervals;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.KeyPrefix;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.PrefixListener;
import io.gossip.Question;
import io.gossip.StoreKey;
import io.gossip.Topic;
import io.gossip.ValueCodec;
import io.gossip.ValueHandle;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/** A durable node with one thread for each way of using it. It runs until its input ends. */
final class BusyNodeProcess {
    static final NodeId ID = NodeId.of("busy");
    static final NodeId PEER = NodeId.of("peer");
    static final StoreKey<Long> READY = StoreKey.int64("ready");
    static final Question<Long, Long> QUESTION = Question.of(Topic.int64("question"), ValueCodec.int64());

    private static final KeyPrefix<Long> PREFIX = KeyPrefix.int64("key/");
    private static final Topic<Long> TOPIC = Topic.int64("topic");

    /** The value that was last written to all keys. The debugger reads it. */
    static volatile long overwritten;

    private BusyNodeProcess() {}

    /** Returns the builder of a node that probes often, and declares no member dead during a test. */
    static GossiperBuilder builder(final NodeId id) {
        final Duration probe = Duration.ofMillis(10);
        return Gossiper.node(id.value())
                .transport("udp")
                .bind("127.0.0.1:0")
                .intervals(GossipIntervals.lan().withProbeTimeout(probe).withProbeInterval(probe))
                .toleratedPause(Duration.ofMinutes(1))
                .leaveAtClose(Duration.ZERO);
    }

    /** @param arguments the durable directory, and the port of the peer */
    public static void main(final String... arguments) throws IOException {
        final Gossiper node = builder(ID)
                .durableDirectory(Path.of(arguments[0]))
                .listenerExecutor(Executors.newSingleThreadExecutor(task -> new Thread(task, "listener")))
                .build();
        final List<StoreKey<Long>> keys =
                IntStream.range(0, 10).mapToObj(i -> PREFIX.key("" + i)).toList();
        keys.forEach(key -> node.updateSelf(key, 0L));
        node.start(new NodeAddress("127.0.0.1", Integer.parseInt(arguments[1])));
        subscribe(node, keys.get(0));

        final ValueHandle<Long> handle = node.handle(ID, keys.get(0));
        repeat("overwriter", n -> {
            keys.forEach(key -> node.updateSelf(key, n));
            overwritten = n;
        });
        repeat("large writer", n -> node.updateSelf(StoreKey.bytes("large"), new byte[200]));
        repeat(
                "batch writer",
                n -> node.updateSelf(batch -> batch.put(keys.get(1), n).put(keys.get(2), n)));
        repeat("handle reader", n -> handle.getLong(0));
        repeat("record reader", n -> node.entries(PREFIX));
        repeat("publisher", n -> node.messenger().publish(TOPIC, n));
        repeat("requester", n -> {
            final Object _ = node.messenger().ask(PEER, QUESTION, n, Duration.ofSeconds(1));
        });
        node.updateSelf(READY, 1L);
        System.in.readAllBytes();
        Runtime.getRuntime().halt(0);
    }

    private static void subscribe(final Gossiper node, final StoreKey<Long> key) {
        node.messenger().subscribe(TOPIC, message -> {});
        node.watch(key, values -> {});
        node.subscribe(event -> {}, key);
        node.subscribeToPrefix(PREFIX, new PrefixListener<Long>() {
            @Override
            public void onPut(final NodeId owner, final String name, final Long value) {}

            @Override
            public void onRemove(final NodeId owner, final String name) {}
        });
    }

    private static void repeat(final String name, final LongConsumer call) {
        final Runnable loop = () -> {
            for (long n = 0; ; n++) {
                try {
                    call.accept(n);
                } catch (final BackPressureException e) {
                    // Expected while the listener is suspended.
                }
                LockSupport.parkNanos(5_000_000);
            }
        };
        new Thread(loop, name).start();
    }
}

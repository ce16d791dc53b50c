package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.KeyPrefix;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.sim.swarm.StoreMirror;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The mirror property of the swarm test on real threads: once writes stop, every listener has what a read returns. */
@Tag("long")
class ListenerMirrorTest {
    private static final KeyPrefix<Long> USERS = KeyPrefix.int64("user/");
    private static final int ROUNDS = Boolean.getBoolean("long") ? 60 : 9;

    private final Random random = new Random(1);
    private final ExecutorService listeners =
            new ThreadPoolExecutor(2, 2, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(4));
    private final ExecutorService writers = Executors.newCachedThreadPool();
    private final List<Gossiper> nodes = List.of(
            builder("a").listenerExecutor(listeners).build(),
            builder("b").listenerExecutor(Runnable::run).build(),
            builder("c").build());

    /** The limits are small, so that queues overflow and tombstones are purged before they are read. */
    private static GossiperBuilder builder(final String id) {
        return Gossiper.node(id)
                .clusterId("mirror")
                .transport("udp")
                .bind("127.0.0.1:0")
                .leaveAtClose(Duration.ZERO)
                .listenerCapacity(4)
                .limits(StoreLimits.defaults().withMaxKeysPerOwner(32));
    }

    @AfterEach
    void close() {
        nodes.forEach(Gossiper::close);
        listeners.shutdown();
        writers.shutdown();
    }

    @Test
    void shouldMirrorTheStoreWithSlowListenersAndARejectingExecutor() {
        nodes.get(0).start();
        nodes.subList(1, 3).forEach(node -> node.start(nodes.get(0).address()));
        final List<StoreMirror> mirrors =
                new ArrayList<>(nodes.stream().map(this::mirror).toList());
        for (int round = 0; round < ROUNDS; round++) {
            final List<CompletableFuture<Void>> writes = Stream.concat(nodes.stream(), nodes.stream())
                    .map(node -> CompletableFuture.runAsync(() -> write(node), writers))
                    .toList();
            mirrors.add(mirror(nodes.get(round % 3)));
            if (round % 4 == 3) {
                nodes.get(2).stop(Duration.ZERO);
                nodes.get(2).start(nodes.get(0).address());
            }
            writes.forEach(CompletableFuture::join);
            Awaitility.await()
                    .atMost(Duration.ofSeconds(60))
                    .pollInterval(Duration.ofMillis(20))
                    .untilAsserted(() -> {
                        nodes.forEach(node -> assertEquals(nodes.get(0).entries(USERS), node.entries(USERS)));
                        mirrors.forEach(mirror -> assertEquals(
                                Optional.empty(), mirror.needlessCall().or(mirror::difference)));
                    });
            mirrors.remove(nodes.size()).close();
        }
    }

    private StoreMirror mirror(final Gossiper node) {
        return new StoreMirror(
                node,
                List.of("user/0", "user/1", "user/2", "user/3"),
                List.of(USERS.text()),
                () -> pauseSometimes(3_000_000));
    }

    private void pauseSometimes(final long ns) {
        if (random.nextInt(10) == 0) {
            LockSupport.parkNanos(ns);
        }
    }

    private void write(final Gossiper node) {
        for (int i = 0; i < 200; i++) {
            final StoreKey<Long> key = USERS.key(Integer.toString(random.nextInt(12)));
            final long value = random.nextInt(4);
            switch (random.nextInt(5)) {
                case 0 -> node.removeSelf(key);
                case 1 -> node.updateSelf(key, value, Duration.ofMillis(1 + random.nextInt(20)));
                case 2 -> {
                    final StoreKey<Long> guest = USERS.key("guest" + random.nextInt());
                    node.updateSelf(batch -> batch.put(guest, value).put(key, value));
                    node.removeSelf(guest);
                }
                default -> node.updateSelf(key, value);
            }
            pauseSometimes(1_000_000);
        }
    }
}

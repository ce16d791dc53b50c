package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.KeyPrefix;
import io.gossip.MembershipMode;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.jqwik.DriverFolder;
import io.gossip.services.Services;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The mirror property of the swarm test on real threads: once writes stop, every listener has what a read returns. */
@Tag("long")
class ListenerMirrorTest {
    private static final KeyPrefix<Long> USERS = NodeMirror.USERS;
    private static final List<String> DECLARATIONS = List.of("a,b,c", "a,b", "b,c", "a,c,x", "a,b,c,x,y,z");
    private static final int ROUNDS = Boolean.getBoolean("long") ? 60 : 9;

    private final Random random = new Random(1);
    private final ExecutorService listeners =
            new ThreadPoolExecutor(2, 2, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(4));
    private final ExecutorService writers = Executors.newCachedThreadPool();
    private final List<Gossiper> nodes = new ArrayList<>();

    @TempDir
    private Path journal;

    @DriverFolder
    private Path drivers;

    /** The limits are small, so that queues overflow and tombstones are purged before they are read. */
    private GossiperBuilder builder(final String id, final TransportUnderTest transport, final MembershipMode mode) {
        return transport
                .select(Gossiper.node(id), drivers)
                .membershipMode(mode)
                .clusterDomain("east")
                .clusterId("mirror")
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

    @ParameterizedTest
    @CsvSource({"UDP, OPEN", "UDP, MANAGED", "AERON, MANAGED"})
    @SuppressWarnings("DistinctVarargsChecker") // each node has two writers
    void shouldMirrorTheStoreWithSlowListenersAndARejectingExecutor(
            final TransportUnderTest transport, final MembershipMode mode) {
        nodes.add(builder("a", transport, mode).listenerExecutor(listeners).build());
        nodes.add(builder("b", transport, mode).listenerExecutor(Runnable::run).build());
        // A resync would hide a missing event, so one of the managed nodes has long queues.
        nodes.add(builder("c", transport, mode)
                .durableDirectory(journal)
                .listenerCapacity(mode == MembershipMode.OPEN ? 4 : 4_096)
                .build());
        final Map<Gossiper, Services> services = nodes.stream().collect(Collectors.toMap(node -> node, Services::of));
        nodes.get(0).start();
        nodes.subList(1, 3).forEach(node -> node.start(nodes.get(0).address()));
        final List<NodeMirror> mirrors =
                new ArrayList<>(nodes.stream().map(this::mirror).toList());
        for (int round = 0; round < ROUNDS; round++) {
            final List<CompletableFuture<Void>> writes = Stream.concat(nodes.stream(), nodes.stream())
                    .map(node -> CompletableFuture.runAsync(() -> write(node, services.get(node)), writers))
                    .toList();
            mirrors.add(mirror(nodes.get(round % 3)));
            if (round % 4 == 3) {
                nodes.get(2).stop(Duration.ZERO);
                nodes.get(2).start(nodes.get(0).address());
            }
            final List<Gossiper> running =
                    round % 4 == 1 && mode == MembershipMode.MANAGED ? restartAllButOne() : nodes;
            writes.forEach(CompletableFuture::join);
            nodes.forEach(node -> declare(node, "a,b,c"));
            if (running.size() < nodes.size()) {
                awaitEqual(running, mirrors.subList(1, 3));
                nodes.get(0).start(nodes.get(1).address());
            }
            awaitEqual(nodes, mirrors);
            mirrors.remove(nodes.size()).close();
        }
    }

    /** Stops all nodes, and starts two of them, which then drop the values of the third. */
    private List<Gossiper> restartAllButOne() {
        for (final Gossiper node : nodes) {
            if (random.nextBoolean()) {
                Thread.currentThread().interrupt();
            }
            node.stop(Duration.ofMillis(random.nextInt(3)));
            Thread.interrupted();
        }
        nodes.get(1).start();
        nodes.get(2).start(nodes.get(1).address());
        return nodes.subList(1, 3);
    }

    private static void awaitEqual(final List<Gossiper> running, final List<NodeMirror> mirrors) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(20))
                .untilAsserted(() -> {
                    running.forEach(node -> assertEquals(running.get(0).entries(USERS), node.entries(USERS)));
                    mirrors.forEach(NodeMirror::assertEqualsNode);
                });
    }

    private static void declare(final Gossiper node, final String ids) {
        if (node.configuration().node().membershipMode() == MembershipMode.MANAGED) {
            node.updateCluster(NodeMirror.members(ids));
        }
    }

    private NodeMirror mirror(final Gossiper node) {
        return new NodeMirror(node, () -> pauseSometimes(3_000_000));
    }

    private void pauseSometimes(final long ns) {
        if (random.nextInt(10) == 0) {
            LockSupport.parkNanos(ns);
        }
    }

    private void write(final Gossiper node, final Services services) {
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
            switch (random.nextInt(20)) {
                case 0 -> services.offer(NodeMirror.SERVICE, 80 + random.nextInt(2));
                case 1 -> services.withdraw(NodeMirror.SERVICE);
                case 2 -> declare(node, DECLARATIONS.get(random.nextInt(DECLARATIONS.size())));
                default -> {}
            }
            pauseSometimes(1_000_000);
        }
    }
}

package io.gossip.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.NodeId;
import io.gossip.duties.Duties;
import io.gossip.duties.FencedLock;
import io.gossip.duties.LeadershipListener;
import io.gossip.services.Places;
import io.gossip.services.Services;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the manual's recipes with concurrent bursts, a late joiner, a healed partition, and a rollout that replaces every process. */
@Tag("long")
class RecipesTest {
    private static final int BURST = 150;
    private static final String VOTERS = "shop-[0-2]";

    private final VirtualCluster cluster = VirtualCluster.builder()
            .failOnListenerError()
            .nodes("shop-0", "shop-1", "shop-2")
            .seed(1)
            .link(LinkModel.lan().withLoss(0.05))
            .start();
    private final Map<String, String> rows = new HashMap<>();
    private int writes;

    /**
     * Runs the scenario.
     *
     * @param boot starts the recipe in a new process
     * @param write called for each process just before every change of the cluster
     * @param check receives the recipes of all processes when the cluster has settled
     */
    private <T> void exercise(
            final Function<Gossiper, T> boot,
            final BiConsumer<Gossiper, T> write,
            final java.util.function.Consumer<Map<NodeId, T>> check) {
        final Map<NodeId, T> running = new TreeMap<>();
        final Runnable writeAll = () -> running.forEach(
                (id, recipe) -> write.accept(cluster.node(id.value()).gossiper(), recipe));
        final Runnable settle = () -> {
            cluster.run(Duration.ofSeconds(30));
            check.accept(running);
        };
        Stream.of("shop-0", "shop-1", "shop-2")
                .map(cluster::node)
                .forEach(node -> running.put(node.id(), boot.apply(node.gossiper())));
        writeAll.run();
        settle.run();

        running.put(NodeId.of("late"), boot.apply(cluster.add("late").gossiper()));
        writeAll.run();
        settle.run();

        writeAll.run();
        cluster.partition("shop-0");
        cluster.run(Duration.ofMinutes(2));
        writeAll.run();
        cluster.heal();
        settle.run();

        for (final NodeId id : List.copyOf(running.keySet())) {
            final VirtualNode node = cluster.node(id.value());
            writeAll.run();
            node.gossiper().stop();
            cluster.restart(node.id().value());
            running.put(node.id(), boot.apply(node.gossiper()));
            settle.run();
        }
    }

    private void changeRows(final SharedCache cache, final int count, final Runnable afterEach) {
        for (int i = 0; i < count; i++) {
            rows.put("row/" + i, "version " + writes++);
            cache.changed("row/" + i);
            afterEach.run();
        }
        assertFresh(cache);
    }

    private void assertFresh(final SharedCache cache) {
        rows.forEach((key, value) -> assertEquals(value, cache.get(key, rows::get), key));
    }

    @Test
    void shouldLeaveNoCachedRowStale() {
        exercise(
                SharedCache::new,
                (node, cache) -> changeRows(cache, BURST, () -> {}),
                caches -> caches.values().forEach(this::assertFresh));
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "true, 100"})
    void shouldServeNothingStaleAfterABurstOrAGap(final boolean isCutOff, final int pauseMs) {
        final SharedCache reader = new SharedCache(cluster.node("shop-0").gossiper());
        final SharedCache writer = new SharedCache(cluster.node("shop-1").gossiper());
        changeRows(writer, BURST, () -> {});
        cluster.run(Duration.ofSeconds(10));
        assertFresh(reader);
        changeRows(writer, 1, () -> cluster.run(Duration.ofSeconds(2)));
        assertEquals("version 7", reader.get("row/7", key -> "evicted"), "one invalidation evicts one row");

        if (isCutOff) {
            cluster.partition("shop-0");
        }
        changeRows(writer, BURST, () -> {
            rows.keySet().forEach(key -> reader.get(key, rows::get));
            cluster.run(Duration.ofMillis(pauseMs));
        });
        assertNotEquals(rows.get("row/149"), reader.get("row/149", rows::get));
        cluster.heal();
        cluster.run(Duration.ofSeconds(20));
        assertFresh(reader);
    }

    @Test
    void shouldShowTheUsersOfAllServers() {
        final Set<Presence.Session> sessions = new HashSet<>();
        final Random random = new Random(1);
        exercise(
                node -> {
                    sessions.removeIf(session -> session.server().equals(node.nodeId()));
                    return Presence.follow(node);
                },
                (node, presence) -> random.ints(BURST, 0, BURST).forEach(user -> {
                    final Presence.Session session = new Presence.Session(node.nodeId(), "user-" + user);
                    if (sessions.remove(session)) {
                        presence.disconnect(session.user());
                    } else {
                        sessions.add(session);
                        // The user opens two tabs, and closes one.
                        presence.connect(session.user());
                        presence.connect(session.user());
                        presence.disconnect(session.user());
                    }
                }),
                tables -> tables.values().forEach(table -> assertEquals(sessions, table.statuses.keySet())));
    }

    @Test
    void shouldListTheEndpointsOfAllLiveMembers() {
        final Map<NodeId, String> endpoints = new HashMap<>();
        exercise(
                node -> {
                    final AtomicReference<Map<NodeId, String>> seen = new AtomicReference<>();
                    endpoints.put(node.nodeId(), "endpoint " + writes++);
                    Registry.register(node, endpoints.get(node.nodeId()), seen::set);
                    return seen;
                },
                (node, seen) -> {},
                lists -> lists.values().forEach(seen -> assertEquals(endpoints, seen.get())));
    }

    @Test
    void shouldDivideAllShardsAmongAllMembers() {
        final Duties seen = Duties.of(cluster.add("watcher").gossiper(), VOTERS);
        final Database database = new Database();
        exercise(
                node -> new Orders(node, database),
                (node, orders) -> {},
                members -> assertEquals(
                        members.keySet(),
                        IntStream.range(0, 64)
                                .mapToObj(shard -> seen.holder("orders", shard).orElseThrow())
                                .collect(Collectors.toSet())));
        assertEquals(64, database.terms().size());
    }

    @Test
    void shouldElectOneLeaderAtATimeWithRisingTokens() {
        final List<Long> tokens = new ArrayList<>();
        final Set<Long> leaderCounts = new HashSet<>();
        final LeadershipListener listener = new LeadershipListener() {
            private long leaders;

            @Override
            public void onElected(final long fencingToken) {
                tokens.add(fencingToken);
                leaderCounts.add(++leaders);
            }

            @Override
            public void onRevoked() {
                leaders--;
            }
        };
        exercise(
                node -> Duties.of(node, VOTERS).election("report", listener),
                (node, election) -> election.resign(),
                members -> {
                    final List<NodeId> leaders = members.keySet().stream()
                            .filter(id -> members.get(id).isLeader())
                            .toList();
                    assertEquals(1, leaders.size(), leaders::toString);
                    members.values()
                            .forEach(election -> assertEquals(
                                    leaders.get(0), election.leader().orElseThrow()));
                });
        assertEquals(Set.of(1L), leaderCounts);
        assertRising(tokens);
    }

    @Test
    void shouldGiveALockToOneMemberAtATimeAndToEachInTurn() {
        final List<FencedLock> granted = new ArrayList<>();
        final List<FencedLock> overlapping = new ArrayList<>();
        final Set<NodeId> waiting = new HashSet<>();
        exercise(
                node -> {
                    waiting.remove(node.nodeId());
                    return Duties.of(node, VOTERS).lock("cleanup", Duration.ofMinutes(5));
                },
                (node, cleanup) -> {
                    waiting.add(node.nodeId());
                    final Object _ = cleanup.acquireAsync(Duration.ofMinutes(5))
                            .thenAccept(attempt -> attempt.lock().ifPresent(lock -> {
                                granted.stream().filter(FencedLock::holds).forEach(overlapping::add);
                                granted.add(lock);
                                waiting.remove(node.nodeId());
                                cluster.node(node.nodeId().value()).runAfter(Duration.ofMillis(200), lock::close);
                            }));
                },
                members -> assertEquals(Set.of(), waiting));
        assertEquals(List.of(), overlapping);
        assertRising(granted.stream().map(FencedLock::fencingToken).toList());
    }

    private static void assertRising(final List<Long> tokens) {
        assertTrue(tokens.size() > 1, tokens::toString);
        assertEquals(tokens.stream().distinct().sorted().toList(), tokens);
    }

    @Test
    void shouldFindAllInstancesOfAService() {
        exercise(
                node -> {
                    final Services services =
                            Services.of(cluster.node(node.nodeId().value()));
                    services.offer("billing", 8_080);
                    return services;
                },
                (node, services) -> {},
                members -> members.values()
                        .forEach(services -> assertEquals(
                                members.keySet(),
                                Stream.generate(() -> services.choose("billing")
                                                .orElseThrow()
                                                .node())
                                        .limit(BURST)
                                        .collect(Collectors.toSet()))));
    }

    @Test
    void shouldComputeTheSameOwnersOnAllMembers() {
        exercise(
                node -> {
                    final Places places = Places.of(cluster.node(node.nodeId().value()), "accounts", 2);
                    places.join(1, "eu-1");
                    return places;
                },
                (node, places) -> {},
                members -> members.values().forEach(places -> {
                    assertEquals(members.keySet(), places.shares().keySet());
                    assertEquals(members.get(NodeId.of("shop-0")).members("account 7"), places.members("account 7"));
                }));
    }
}

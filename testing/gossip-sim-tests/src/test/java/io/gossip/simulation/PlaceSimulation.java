package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeId;
import io.gossip.services.Places;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.time.SeededRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The laws of places, while members of several zones and weights come and are killed. */
@Tag("long")
class PlaceSimulation {
    private static final int NODES = 9;
    private static final int ZONES = 3;
    private static final int COPIES = 3;
    private static final int KEYS = 3_000;
    private static final int STEPS = 12;
    /** All have seen a death, and a start, by then. */
    private static final Duration SOON = Duration.ofSeconds(1);

    private final Map<String, Places> places = new TreeMap<>();
    private VirtualCluster cluster;

    static long[] seeds() {
        return Seeds.dear(3);
    }

    /** The last of the three in a zone takes twice as much. */
    private static double weight(final String id) {
        return number(id) / ZONES == 2 ? 2 : 1;
    }

    private static int number(final String id) {
        return id.charAt(1) - '0';
    }

    private static String zone(final NodeId node) {
        return "zone-" + number(node.value()) % ZONES;
    }

    private void begin(final VirtualNode node) {
        final Places own = Places.of(node, "accounts", COPIES);
        own.join(weight(node.id().value()), zone(node.id()));
        places.put(node.id().value(), own);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldHoldItsLawsWhileMembersComeAndGo(final long seed) {
        final SeededRandom random = new SeededRandom(seed);
        cluster = VirtualCluster.builder()
                .nodes(NODES)
                .seed(seed)
                .link(LinkModel.lan().withLoss(0.01))
                .keepsEvents(false)
                .start();
        cluster.nodes().forEach(this::begin);
        cluster.await("all see all", cluster.views()::allSeeTheLive, Duration.ofMinutes(1));
        cluster.run(Duration.ofSeconds(10));
        Map<String, List<NodeId>> before = sameEverywhere();
        for (int i = 0; i < STEPS; i++) {
            final VirtualNode node = cluster.node("n" + random.nextInt(NODES));
            if (!node.isRunning()) {
                cluster.restart(node.id().value());
                begin(node);
                cluster.await("it is back", cluster.views()::allSeeTheLive, Duration.ofMinutes(1));
            } else if (places.size() > COPIES) {
                cluster.crash(node.id().value());
                places.remove(node.id().value());
            }
            cluster.run(SOON);
            final Map<String, List<NodeId>> after = sameEverywhere();
            onlyItsOwnMove(node.id(), before, after);
            copiesApart(after);
            before = after;
        }
        fairByWeight(before);
    }

    private Map<String, List<NodeId>> sameEverywhere() {
        final Map<String, List<NodeId>> all = new HashMap<>();
        for (int i = 0; i < KEYS; i++) {
            final String key = "account " + i;
            final Set<List<NodeId>> told = new HashSet<>();
            places.values().forEach(one -> told.add(one.members(key)));
            assertEquals(1, told.size(), () -> key + " is at " + told + " elapsed=" + cluster.elapsed());
            all.put(key, told.iterator().next());
        }
        return all;
    }

    /** Who came or went has some keys more or less; of all others each has what it had. */
    private static void onlyItsOwnMove(
            final NodeId changed, final Map<String, List<NodeId>> before, final Map<String, List<NodeId>> after) {
        before.forEach((key, former) -> {
            final List<NodeId> now = after.get(key);
            if (!former.contains(changed) && !now.contains(changed)) {
                assertEquals(former, now, key);
            }
            if (!former.get(0).equals(changed) && !now.get(0).equals(changed)) {
                assertEquals(former.get(0), now.get(0), key);
            }
        });
    }

    private void copiesApart(final Map<String, List<NodeId>> all) {
        final long zones = places.keySet().stream()
                .map(id -> zone(NodeId.of(id)))
                .distinct()
                .count();
        all.forEach((key, members) -> {
            assertEquals(COPIES, Set.copyOf(members).size(), key);
            assertEquals(
                    Math.min(zones, COPIES),
                    members.stream().map(PlaceSimulation::zone).distinct().count(),
                    () -> key + " is at " + members);
        });
    }

    /** Of those who have a key first; 3,000 keys show it to some percent. */
    private void fairByWeight(final Map<String, List<NodeId>> all) {
        final double weights =
                places.keySet().stream().mapToDouble(PlaceSimulation::weight).sum();
        places.keySet().forEach(id -> {
            final long has = all.values().stream()
                    .filter(members -> members.get(0).equals(NodeId.of(id)))
                    .count();
            final double due = KEYS * weight(id) / weights;
            assertTrue(Math.abs(has - due) < 5 * Math.sqrt(due), () -> id + " has " + has + ", due=" + due);
        });
    }
}

package io.gossip.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.ClusterView;
import io.gossip.MembershipMode;
import io.gossip.NodeId;
import io.gossip.services.Services;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import io.gossip.sim.network.LinkModel;
import io.gossip.sim.time.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Services under any schedule of offers, drains, restarts, crashes, frozen processes and cuts. */
class ServiceSimulation {
    private static final int NODES = 5;
    private static final int STEPS = 60;
    private static final String SERVICE = "billing";

    static long[] seeds() {
        return Seeds.few(4);
    }

    private static VirtualCluster cluster(final long seed) {
        final VirtualCluster cluster = VirtualCluster.builder()
                .nodes(NODES)
                .seed(seed)
                .membershipMode(MembershipMode.MANAGED)
                .link(LinkModel.lan().withLoss(0.02))
                .keepsEvents(false)
                .start();
        cluster.await("all see all", cluster.views()::allSeeTheLive, Duration.ofMinutes(1));
        return cluster;
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("long")
    void shouldHoldItsLawsWhateverHappens(final long seed) {
        new Schedule(seed).play();
    }

    /** Ports rise, so that each is one offer of one life. */
    private static final class Schedule {
        private final SeededRandom random;
        private final VirtualCluster cluster;
        private final Map<String, Services> services = new HashMap<>();
        /** Processes that take requests, and where. */
        private final Map<String, Integer> offered = new HashMap<>();

        /** Who was at a port that takes no new requests. */
        private final Map<Integer, NodeId> draining = new HashMap<>();
        /** Of each process: ports it has listed, and those that it knows to be drained. */
        private final Map<String, Set<Integer>> heard = new HashMap<>();

        private final Map<String, Set<Integer>> over = new HashMap<>();
        private int faults;
        private boolean isCut;

        /** What a future finds goes no further by itself. */
        private final List<String> breaches = new ArrayList<>();

        private int port = 8080;

        Schedule(final long seed) {
            random = new SeededRandom(seed);
            cluster = cluster(seed);
            cluster.nodes().forEach(node -> begin(node.id().value()));
        }

        private void begin(final String id) {
            services.put(id, Services.of(cluster.node(id)));
            heard.put(id, new HashSet<>());
            over.put(id, new HashSet<>());
        }

        void play() {
            for (int i = 0; i < STEPS; i++) {
                step(cluster.node("n" + random.nextInt(NODES)));
                for (int run = random.nextInt(1, 40); run > 0; run--) {
                    cluster.run(Duration.ofMillis(50));
                    cluster.nodes().stream().filter(VirtualNode::isLive).forEach(this::look);
                    assertEquals(List.of(), breaches);
                }
            }
        }

        private void step(final VirtualNode node) {
            final String id = node.id().value();
            switch (random.nextInt(8)) {
                case 0, 1 -> {
                    if (node.isLive() && !offered.containsKey(id)) {
                        services.get(id).offer(SERVICE, ++port);
                        offered.put(id, port);
                    }
                }
                case 2, 3 -> {
                    if (node.isLive() && offered.containsKey(id)) {
                        drain(id);
                    }
                }
                case 4 -> {
                    if (node.isLive()) {
                        faults++;
                        cluster.crash(id);
                        offered.remove(id);
                    }
                }
                case 5 -> {
                    if (node.isLive()) {
                        faults++;
                        cluster.pause(id);
                    }
                }
                case 6 -> {
                    faults++;
                    isCut = true;
                    cluster.partition(List.of(Set.of(id)));
                }
                default -> {
                    isCut = false;
                    cluster.heal();
                    cluster.nodes().forEach(this::mend);
                }
            }
        }

        private void mend(final VirtualNode node) {
            final String id = node.id().value();
            if (!node.isRunning()) {
                cluster.restart(id);
                begin(id);
            } else if (node.isPaused()) {
                cluster.resume(id);
            }
        }

        private void drain(final String id) {
            final int ended = offered.remove(id);
            draining.put(ended, cluster.node(id).id());
            final boolean isWhole = !isCut
                    && cluster.views().allSeeTheLive()
                    && cluster.nodes().stream().allMatch(VirtualNode::isLive);
            final int faultsBefore = faults;
            final Object _ = services.get(id).drain(SERVICE).thenRun(() -> {
                services.forEach((other, theirs) -> {
                    if (isWhole && faults == faultsBefore && ports(theirs).contains(ended)) {
                        breaches.add(other + " would still ask " + id + " elapsed=" + cluster.elapsed());
                    }
                });
            });
        }

        private static List<Integer> ports(final Services services) {
            return services.candidates(SERVICE).stream()
                    .map(instance -> instance.address().port())
                    .toList();
        }

        private void look(final VirtualNode node) {
            final String id = node.id().value();
            final List<Integer> listed = ports(services.get(id));
            neverEmptyWhileOneIsUp(id, listed);
            noneAfterDraining(id, listed);
            heard.get(id).addAll(listed);
        }

        /** However the network is: who has heard of one that still takes requests has somebody to ask. */
        private void neverEmptyWhileOneIsUp(final String id, final List<Integer> listed) {
            assertTrue(
                    !listed.isEmpty() || offered.values().stream().noneMatch(heard.get(id)::contains),
                    () -> id + " has nobody to ask, offered=" + offered + " elapsed=" + cluster.elapsed());
        }

        /** Who knows that one was drained never asks it again, whoever else is gone. */
        private void noneAfterDraining(final String id, final List<Integer> listed) {
            final Set<Integer> ended = over.get(id);
            assertTrue(
                    listed.stream().noneMatch(ended::contains),
                    () -> id + " would ask one that was drained, listed=" + listed + " elapsed=" + cluster.elapsed());
            // Who sees its process alive and does not list it has heard of it.
            final ClusterView view = cluster.node(id).store().view();
            heard.get(id).stream()
                    .filter(one -> draining.containsKey(one) && !listed.contains(one))
                    .filter(one -> isWell(view.members().get(draining.get(one))))
                    .forEach(ended::add);
        }

        private static boolean isWell(final ClusterView.Member member) {
            return member.status().countsAsUp() && !member.suspected();
        }
    }

    /** Half a second after a crash nobody is sent there any more; a frozen process is suspected before it is taken for dead. */
    @ParameterizedTest
    @MethodSource("seeds")
    void shouldLeaveOutWhoDiedWithinHalfASecond(final long seed) {
        final VirtualCluster cluster = cluster(seed);
        cluster.nodes().forEach(node -> Services.of(node).offer(SERVICE, 8080));
        final Services asking = Services.of(cluster.node("n0"));
        cluster.await("all are listed", () -> asking.instances(SERVICE).size() == NODES, Duration.ofSeconds(5));
        cluster.run(Duration.ofSeconds(5));
        cluster.crash("n3");
        final Duration dead = cluster.await(
                "the dead one is left out", () -> asking.instances(SERVICE).size() == NODES - 1, Duration.ofSeconds(5));
        assertTrue(dead.toMillis() <= 300, dead::toString);
        cluster.pause("n2");
        final Duration frozen = cluster.await(
                "so is the frozen one", () -> asking.instances(SERVICE).size() == NODES - 2, Duration.ofSeconds(5));
        assertTrue(frozen.toMillis() <= 2_000, frozen::toString);
    }
}

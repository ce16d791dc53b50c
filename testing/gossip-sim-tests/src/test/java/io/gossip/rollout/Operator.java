package io.gossip.rollout;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.BuilderSettings;
import io.gossip.ClusterDomainState;
import io.gossip.GossipStore;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.NodeId;
import io.gossip.NodeInfo;
import io.gossip.duties.Term;
import io.gossip.sim.VirtualCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Starts and stops the nodes {@code n0} to {@code n5}, of which the first three are the seeds and by default the voters. Throughout, no lease may
 * have two holders and no token may fall. After each step of a rollout, every {@link Application} must work.
 */
final class Operator {
    /** The order in which a StatefulSet restarts four pods. */
    static final List<String> FOUR = List.of("n3", "n2", "n1", "n0");

    static final List<String> THREE = FOUR.subList(1, 4);

    final VirtualCluster cluster;
    /** Applies to all nodes, before the settings of a step. */
    Settings common = Settings.NONE;
    /** How long a restarted node is down. The default outlasts a lease. */
    Duration downtime = Duration.ofSeconds(4);
    /** How long a step may take. */
    Duration timeout = Duration.ofSeconds(20);
    /** Called while time passes. It injects a fault, and returns whether that is in force. */
    BooleanSupplier fault = () -> false;

    private final Map<String, Application> running = new TreeMap<>();
    private final Map<String, Settings> deployed = new HashMap<>();
    private final Map<String, Map<String, NodeInfo.Entry>> journals = new HashMap<>();
    private final Map<String, Grant> lastGrants = new HashMap<>();
    private final List<String> violations = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private boolean mayHaveLostLocks;

    private record Grant(Application holder, Term term) {}

    Operator(final long seed) {
        cluster = VirtualCluster.builder()
                .nodes(6)
                .seed(seed)
                .keepsEvents(false)
                .checkInterval(Duration.ofMillis(100))
                .beforeStart(
                        (any, node) -> node.updateClusterDomainsActiveMap(Map.of("main", ClusterDomainState.ACTIVE)))
                .failOnListenerError()
                .start();
        cluster.nodes().forEach(node -> cluster.crash(node.id().value()));
        run(Duration.ofSeconds(1));
    }

    Application application(final String id) {
        return running.get(id);
    }

    Gossiper node(final String id) {
        return application(id).node;
    }

    /** Starts nodes together, and verifies the cluster. */
    void startAll(final List<String> ids, final Settings settings) {
        ids.forEach(id -> start(id, settings));
        verify();
    }

    /** Restarts nodes in turn. During a fault it waits only for the readiness of each, as Kubernetes does. */
    void roll(final List<String> ids, final Settings settings) {
        for (final String id : ids) {
            restart(id, settings);
            verify(id);
        }
    }

    /** Restarts a node without waiting for its readiness. */
    void restart(final String id, final Settings settings) {
        stop(id);
        run(downtime);
        start(id, settings);
    }

    void startAgain(final String id) {
        start(id, deployed.get(id));
    }

    void start(final String id, final Settings settings) {
        note("start " + id);
        deployed.put(id, settings);
        final boolean isRestored = isDurable(id) && journals.containsKey(id);
        Redeployment.prepare(cluster.node(id), settingsOf(id), isRestored ? journals.get(id) : Map.of());
        if (isRestored) {
            cluster.restartInNextGeneration(id);
        } else {
            cluster.restart(id);
        }
        running.put(id, new Application(cluster.node(id), this::onGrant));
        application(id).start();
    }

    private BuilderSettings settingsOf(final String id) {
        final GossiperBuilder builder =
                Gossiper.builder().nodeId(id).clusterId("shop").voters("n[0-2]");
        common.and(deployed.get(id)).applyTo(builder);
        return BuilderSettings.of(builder);
    }

    private boolean isDurable(final String id) {
        return settingsOf(id).configuration().durableDirectory().isPresent();
    }

    void stop(final String id) {
        await(id + " runs", () -> cluster.node(id).isLive());
        note("stop " + id);
        final GossipStore store = cluster.node(id).store();
        checkOwnLock(id);
        application(id).handOver();
        node(id).stop();
        onEnded(id, store);
    }

    /** Stops all nodes, which ends all leases. */
    void stopAll() {
        mayHaveLostLocks = true;
        List.copyOf(running.keySet()).forEach(this::stop);
        run(downtime);
    }

    void kill(final String id) {
        note("kill " + id);
        mayHaveLostLocks = true;
        onEnded(id, cluster.node(id).store());
        cluster.crash(id);
    }

    /** Kills a node, and deletes its journal. */
    void destroy(final String id) {
        kill(id);
        journals.remove(id);
    }

    private void onEnded(final String id, final GossipStore store) {
        running.remove(id);
        journals.remove(id);
        if (isDurable(id)) {
            journals.put(id, store.localNodeInfo(store.nodeId()).entries());
        }
    }

    private void onGrant(final Application holder, final Term term) {
        if (!term.holds()) {
            return;
        }
        final String name =
                settingsOf(holder.node.nodeId().value()).configuration().node().clusterId() + "/" + term.duty() + "/"
                        + term.part();
        final Grant last = lastGrants.put(name, new Grant(holder, term));
        if (last != null && running.containsValue(last.holder) && last.term.holds()) {
            violations.add(name + " has two holders");
        } else if (last != null && last.term.number() >= term.number()) {
            violations.add("the token of " + name + " has not risen");
        }
    }

    void run(final Duration time) {
        final Object _ = cluster.runUntil(
                () -> {
                    pollFault();
                    return false;
                },
                time);
    }

    private boolean pollFault() {
        final boolean isInForce = fault.getAsBoolean();
        mayHaveLostLocks |= isInForce;
        return isInForce;
    }

    void await(final String what, final BooleanSupplier condition) {
        awaitNone(() -> condition.getAsBoolean() ? List.of() : List.of("timed out before " + what));
    }

    void awaitProblem(final String id, final String code) {
        await(
                id + " reports " + code,
                () -> node(id).health().problems().stream()
                        .anyMatch(problem -> problem.code().equals(code)));
    }

    private void awaitNone(final Supplier<List<String>> defects) {
        if (cluster.runUntil(
                        () -> {
                            pollFault();
                            return defects.get().isEmpty();
                        },
                        timeout)
                .isEmpty()) {
            violations.addAll(defects.get());
        }
        assertNoViolation();
    }

    private void assertNoViolation() {
        assertTrue(violations.isEmpty(), () -> violations + "\nat " + cluster.elapsed() + ", after " + steps);
    }

    private void verify(final String restarted) {
        final long sinceMs = cluster.node(restarted).epochMs();
        awaitNone(() -> pollFault() ? unready(restarted) : defectsSince(sinceMs));
        if (!pollFault()) {
            checkOwnLocks();
        }
    }

    /** Waits until all applications work. Unless a fault was injected, none may have lost its lock. */
    void verify() {
        final long sinceMs = cluster.node("n0").epochMs();
        awaitNone(() -> defectsSince(sinceMs));
        checkOwnLocks();
    }

    private void checkOwnLocks() {
        running.keySet().forEach(this::checkOwnLock);
        mayHaveLostLocks = false;
        assertNoViolation();
    }

    private void checkOwnLock(final String id) {
        if (application(id).hasLostLock && !mayHaveLostLocks) {
            violations.add(id + " has lost its lock");
        }
        application(id).hasLostLock = false;
    }

    private List<String> unready(final String id) {
        if (!cluster.node(id).isLive()) {
            return List.of(id + " does not run");
        }
        return node(id).health().ready()
                ? List.of()
                : List.of(id + ": " + node(id).health().summary());
    }

    private List<String> defectsSince(final long sinceMs) {
        final List<NodeId> workers = running.values().stream()
                .filter(Application::isWorking)
                .map(each -> each.node.nodeId())
                .toList();
        final List<String> defects = new ArrayList<>();
        running.forEach((id, application) -> {
            // A member that is being removed has handed over its work, and no longer needs to be ready.
            if (application.isWorking() || application.isObserver) {
                defects.addAll(unready(id));
                application.missingSince(sinceMs, workers).forEach(what -> defects.add(id + " lacks " + what));
            }
        });
        if (running.values().stream()
                        .flatMap(each -> each.shards.stream())
                        .filter(Term::holds)
                        .count()
                != Application.SHARDS) {
            defects.add("a shard has no holder");
        }
        if (running.values().stream().filter(Application::isLeader).count() != 1) {
            defects.add("there is no single leader");
        }
        return defects;
    }

    void note(final String step) {
        steps.add(cluster.elapsed().toMillis() + " ms: " + step);
    }
}

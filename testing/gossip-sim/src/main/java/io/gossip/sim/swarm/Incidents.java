package io.gossip.sim.swarm;

import io.gossip.Gossiper;
import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Plays faults and changes of a {@link Deployment} one at a time. The cluster is at rest before each, so the checks know which nodes it
 * may affect.
 */
final class Incidents {
    private enum Kind {
        CRASH,
        MACHINE_LOSS,
        PAUSE,
        OUTAGE,
        WEAK_LINK,
        SEED_RESTART,
        MOVE,
        SITE_OUTAGE,
        // The following ones change the declaration, which requires MANAGED membership.
        CHANGE_OF_ROLE,
        REMOVAL
    }

    private static final int COUNT = 4;

    /** Covers the backoff of joins, and the damping of a member that has failed in every incident. */
    private static final Duration SETTLE_TIMEOUT = Duration.ofMinutes(1);

    /** A join with its handshakes, the validation of the address, and the transfer of the table and the records. */
    private static final int JOIN_ROUND_TRIPS = 12;

    private final SwarmRun run;
    private final VirtualCluster cluster;
    private final Deployment deployment;
    private final RandomGenerator random;
    private final IncidentWorkload workload;
    private final boolean isManaged;
    private final boolean isLarge;
    private int moves;

    Incidents(final SwarmRun run) {
        this.run = run;
        this.cluster = run.cluster();
        this.deployment = run.deployment;
        this.random = run.random("incidents");
        this.workload = new IncidentWorkload(run);
        this.isLarge = run.settings.nodes() > SettingRanges.MAX_MEDIUM;
        this.isManaged = run.settings.mode() == MembershipMode.MANAGED;
    }

    void play() {
        workload.start();
        settle();
        activateStandbySite();
        final Optional<RecoveryCheck> recovery =
                isLarge ? Optional.empty() : Optional.of(new RecoveryCheck(run, workload));
        final List<Kind> kinds = Stream.of(Kind.values())
                .filter(kind -> isManaged || kind.compareTo(Kind.CHANGE_OF_ROLE) < 0)
                .toList();
        for (int i = 0; i < COUNT; i++) {
            playIncident(Draw.oneOf(random, kinds));
            settle();
        }
        if (run.quorum.domains() > 0 && !isLarge) {
            failOver();
        }
        recovery.ifPresent(RecoveryCheck::awaitRecovery);
        endOpenDeclaration();
        for (final String onlooker : deployment.onlookers) {
            leave(cluster.node(onlooker));
            run.retired.add(NodeId.of(onlooker));
        }
        if (run.variant != Variant.DEPLOYED_LIGHT) {
            // The workloads may overload links, or inject faults of their own.
            run.untouched.clear();
        }
        run.enter(Phase.FAULTS, List.of());
    }

    private void playIncident(final Kind kind) {
        run.note("incident " + kind);
        switch (kind) {
            case CRASH -> strike(cluster::crash, this::hold, this::restart);
            case MACHINE_LOSS ->
                strike(
                        this::loseMachine,
                        () -> {
                            workload.spread();
                            hold();
                        },
                        this::restart);
            case PAUSE -> strike(cluster::pause, this::hold, cluster::resume);
            case OUTAGE -> strike(cluster::interfaceDown, this::hold, cluster::interfaceUp);
            case WEAK_LINK ->
                strike(
                        id -> run.note("to " + run.links.degrade(cluster.node(id))),
                        this::hold,
                        id -> run.links.repair());
            case SEED_RESTART -> restartSeed();
            case MOVE -> move();
            case SITE_OUTAGE -> cutOffSite();
            case CHANGE_OF_ROLE -> changeRole();
            case REMOVAL -> removeAndAdd();
        }
    }

    /** Draws a node, with a preference for the quorum members. */
    private VirtualNode anyNode() {
        final boolean isAny = random.nextInt(3) == 0;
        return Draw.oneOf(
                random,
                run.members().stream()
                        .filter(node -> isAny || deployment.counts(node.id()))
                        .toList());
    }

    private void touch(final String id) {
        run.note("touch " + id);
        run.untouched.remove(NodeId.of(id));
    }

    private void strike(final Consumer<String> fault, final Runnable meanwhile, final Consumer<String> repair) {
        final List<String> victims = Stream.generate(() -> anyNode().id().value())
                .limit(Draw.oneOf(random, 1, 1, 2))
                .distinct()
                .toList();
        victims.forEach(this::touch);
        victims.forEach(fault);
        meanwhile.run();
        victims.forEach(repair);
    }

    /** Lets a fault last for a time on either side of its detection. */
    private void hold() {
        final long silenceMillis = run.timing.silence().toMillis();
        workload.pass(
                isLarge
                        ? run.timing.silence().multipliedBy(2)
                        : Draw.millis(random, silenceMillis / 4, 8 * silenceMillis));
        run.note("end of the incident");
    }

    private void loseMachine(final String id) {
        cluster.interfaceDown(id);
        cluster.crash(id);
    }

    private void restart(final String id) {
        cluster.interfaceUp(id);
        cluster.restart(id);
        workload.onStarted(cluster.node(id));
    }

    private void leave(final VirtualNode node) {
        touch(node.id().value());
        cluster.leave(node.id().value());
        workload.await(
                () -> Optional.of(node.id() + " has not stopped").filter(text -> node.isRunning()),
                run.timing.ofRounds(SETTLE_TIMEOUT));
    }

    /** The first node may have no seeds of its own. The others contact it every five ticks, or after a quarter of its absence. */
    private void restartSeed() {
        final VirtualNode seed = cluster.node("n0");
        final Duration before = cluster.elapsed();
        leave(seed);
        hold();
        restart("n0");
        final Duration timeout = cluster.elapsed()
                .minus(before)
                .dividedBy(4)
                .plus(run.timing.ofRounds(Duration.ofSeconds(2)))
                .plusMillis(2L * JOIN_ROUND_TRIPS * run.links.latencyMillis(seed, cluster.node("n1")));
        workload.await(
                () -> Optional.of("the restarted seed is still alone")
                        .filter(text -> !MembershipCheck.isUp(seed.store().view(), cluster.node("n1"))),
                timeout);
    }

    /** The last member is off the network for a while, and returns with another address. A seed keeps its address. */
    private void move() {
        if (run.settings.nodes() > run.quorum.seedNodes()) {
            final String id = "n" + (run.settings.nodes() - 1);
            touch(id);
            cluster.interfaceDown(id);
            hold();
            cluster.move(
                    id,
                    new NodeAddress("10.9.0." + ++moves, VirtualCluster.PORT),
                    Duration.ofMillis(random.nextInt(3_000)));
            run.links.apply();
            settle();
            if (isManaged && !run.quorum.declaresIdsOnly()) {
                onAllNodes(this::reconcile);
            }
        }
    }

    private void cutOffSite() {
        final VirtualNode center = anyNode();
        final int site = deployment.sites.regionOf(center);
        final List<String> island = run.members().stream()
                .filter(node -> deployment.sites.count() > 1
                        ? deployment.sites.regionOf(node) == site
                        : node.equals(center) || random.nextInt(3) == 0)
                .map(node -> node.id().value())
                .toList();
        island.forEach(this::touch);
        cluster.partition(List.of(new TreeSet<>(island)));
        if (random.nextInt(3) == 0 && !isLarge) {
            workload.pass(workload.quorum.groupTimeout());
        }
        hold();
        cluster.heal();
    }

    /** Deactivates a site, which may also die. The others must keep their quorum when its members leave or are removed. */
    private void failOver() {
        final String domain = deployment.domainOf(anyNode().id());
        final List<String> site = run.members().stream()
                .filter(node -> deployment.domainOf(node.id()).equals(domain))
                .map(node -> node.id().value())
                .toList();
        final List<String> lost = random.nextBoolean() ? site : List.of();
        run.note("deactivate " + domain + ", and crash " + lost);
        site.forEach(this::touch);
        deployment.deactivate(domain, run.members());
        lost.forEach(cluster::crash);
        workload.pass(run.timing.intervals().quorumTimeout());
        hold();
        workload.quorum.pending().ifPresent(run::fail);
        lost.forEach(this::restart);
        activateStandbySite();
    }

    private void activateStandbySite() {
        if (!deployment.inactiveDomain.equals(QuorumSettings.STANDBY)) {
            run.note("activate " + deployment.inactiveDomain);
            // The returning members count before they are up.
            run.untouched.clear();
            workload.activateAll();
            settle();
        }
    }

    /** The workloads may add members to an OPEN cluster without declaring them. */
    private void endOpenDeclaration() {
        if (deployment.declaresOpenDomains) {
            deployment.declaresOpenDomains = false;
            // Each node must first learn the domains.
            run.untouched.clear();
            onAllNodes(node -> node.updateCluster(Map.of()));
            settle();
        }
    }

    /** Makes a node a quorum member or ends that role, plays a fault with the new quorum, and then undoes the change. */
    private void changeRole() {
        final NodeId id = NodeId.of("n" + random.nextInt(1, run.settings.nodes()));
        toggleRole(id);
        playIncident(Draw.oneOf(random, List.of(Kind.CRASH, Kind.OUTAGE)));
        settle();
        toggleRole(id);
    }

    private void toggleRole(final NodeId id) {
        if (!deployment.uncounted.remove(id)) {
            deployment.uncounted.add(id);
        }
        run.note(id + " counts: " + deployment.counts(id));
        onAllNodes(random.nextBoolean() ? this::reconcile : node -> add(node, id));
    }

    private void removeAndAdd() {
        final NodeId id = NodeId.of("n" + random.nextInt(1, run.settings.nodes()));
        touch(id.value());
        deployment.removed.add(id);
        onAllNodes(random.nextBoolean() ? this::reconcile : node -> node.removeNode(id));
        hold();
        for (final VirtualNode node : run.members()) {
            if (!node.id().equals(id) && node.store().view().members().containsKey(id)) {
                run.fail(node.id() + " still shows " + id + ", which it has removed");
            }
        }
        deployment.removed.remove(id);
        onAllNodes(node -> add(node, id));
        settle();
        // Only updateCluster declares an address.
        onAllNodes(this::reconcile);
    }

    private void add(final Gossiper node, final NodeId id) {
        node.addNode(id, NodeStatus.UP, deployment.counts(id), deployment.domainOf(id));
    }

    private void reconcile(final Gossiper node) {
        node.updateCluster(deployment.declaration(cluster));
    }

    /** A change reaches the nodes one after the other, within about two probe intervals. */
    private void onAllNodes(final Consumer<Gossiper> change) {
        final List<VirtualNode> nodes = run.members();
        for (final VirtualNode node : nodes) {
            change.accept(node.gossiper());
            cluster.run(run.timing.intervals().probeInterval().multipliedBy(2).dividedBy(nodes.size()));
        }
    }

    /** Waits until the cluster is whole, and stays so for as long as a suspicion that is still on its way could matter. */
    private void settle() {
        final Duration deadline = cluster.elapsed().plus(run.timing.ofSuspicions(SETTLE_TIMEOUT));
        do {
            workload.await(this::findUnsettled, deadline.minus(cluster.elapsed()));
            cluster.run(run.timing.silence().plus(run.timing.intervals().tick().multipliedBy(5)));
            workload.quorum.onStep();
        } while (findUnsettled().isPresent());
        run.note("at rest");
        workload.activeMembers().forEach(node -> run.untouched.add(node.id()));
    }

    private Optional<String> findUnsettled() {
        return workload.findOpenCall()
                .or(workload.quorum::pending)
                .or(() -> workload.activeMembers().stream()
                        .flatMap(node -> workload.findMissing(node).stream())
                        .findFirst());
    }
}

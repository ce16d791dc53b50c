package io.gossip.simulation;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.ClusterDomainState;
import io.gossip.GossipNodeConfiguration;
import io.gossip.GossipStartConfiguration;
import io.gossip.MembershipMode;
import io.gossip.NodeCounter;
import io.gossip.NodeHealth;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.NodeUpdate;
import io.gossip.QuorumProvider;
import io.gossip.Retention;
import io.gossip.core.node.GossipNode;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualClusterBuilder;
import io.gossip.sim.VirtualNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays the manual's procedures for failure domains. The first letter of a node's id is its domain. */
@Tag("long")
class FailoverSimulation {
    private static final Duration SETTLE = ofSeconds(20);
    private static final Retention RETENTION = new Retention(ofMinutes(2), ofMinutes(5), ofSeconds(20));
    private static final Duration UNTIL_REMOVED = ofMinutes(3);
    private static final Duration UNTIL_FORGOTTEN = ofMinutes(9);
    private static final List<String> SITE_A = List.of("a1", "a2", "a3");
    private static final List<String> SITE_B = List.of("b1", "b2", "b3");
    private static final List<String> UNDECLARED = List.of("b4", "b5", "b6");

    private String active = "ab";
    private boolean setsDomain = true;
    private QuorumProvider provider = QuorumProvider.failureDomains();
    private VirtualCluster cluster;

    private VirtualClusterBuilder sites(final BiConsumer<VirtualCluster, GossipNode> declaration) {
        return VirtualCluster.builder()
                .nodes("a1", "b1", "a2", "b2", "a3", "b3")
                .seedNodes(4)
                .configure(config -> config.quorumProvider(provider).retention(RETENTION))
                .beforeStart((all, node) -> {
                    node.updateSelfClusterDomain(
                            setsDomain ? domainOf(node.config().nodeId()) : "");
                    node.updateClusterDomainsActiveMap(activeMap());
                    declaration.accept(all, node);
                });
    }

    /** The domain g has only observers. */
    private static void declareDomains(final VirtualCluster all, final GossipNode node) {
        node.updateCluster(all.nodes().stream()
                .filter(each -> !domainOf(each.id()).equals("g"))
                .collect(Collectors.toMap(
                        VirtualNode::id,
                        each -> new NodeUpdate(Optional.of(each.address()), true, domainOf(each.id())))));
    }

    private static void declareFirstSix(final VirtualCluster all, final GossipNode node) {
        declare(node, SITE_A, SITE_B);
    }

    private static void declare(final GossipNode node, final List<String> siteA, final List<String> siteB) {
        node.updateCluster(Stream.concat(siteA.stream(), siteB.stream())
                .map(NodeId::of)
                .collect(Collectors.toMap(id -> id, id -> new NodeUpdate(Optional.empty(), true, domainOf(id)))));
    }

    private static void declareIds(final VirtualCluster all, final GossipNode node) {
        node.declarations()
                .declareMembers(all.nodes().stream().map(VirtualNode::id).collect(Collectors.toSet()));
    }

    private static String domainOf(final NodeId id) {
        return id.value().substring(0, 1);
    }

    private Map<String, ClusterDomainState> activeMap() {
        return active.chars()
                .boxed()
                .collect(Collectors.toMap(Character::toString, domain -> ClusterDomainState.ACTIVE));
    }

    private void start(final VirtualClusterBuilder builder) {
        cluster = builder.start();
        cluster.run(SETTLE);
    }

    private void activate(final String domains) {
        active = domains;
        cluster.nodes().stream()
                .filter(VirtualNode::isLive)
                .forEach(node -> node.gossiper().updateClusterDomainsActiveMap(activeMap()));
    }

    private void loseSiteAndFailOver() {
        SITE_A.forEach(cluster::crash);
        cluster.run(SETTLE);
        assertFalse(isUp("b1"));
        activate("b");
        cluster.run(ofSeconds(1));
    }

    private boolean isUp(final String id) {
        return cluster.node(id).store().selfStatus() == NodeStatus.UP;
    }

    private void assertServesFor(final Duration span) {
        assertEquals(
                Optional.empty(),
                cluster.runUntil(() -> !SITE_B.stream().allMatch(this::isUp), span),
                () -> cluster.node("b1").gossiper().health().summary());
    }

    private void restart(final String id) {
        cluster.node(id).gossiper().stop();
        cluster.restart(id);
        cluster.run(SETTLE);
    }

    private boolean reportsDifference() {
        return cluster.nodes().stream()
                .filter(VirtualNode::isRunning)
                .anyMatch(node -> Problems.codes(cluster, node.id().value()).contains("members-differ"));
    }

    @Test
    void shouldKeepTheQuorumWhenTheDeactivatedSiteLeavesAndTheOtherRestarts() {
        start(sites(FailoverSimulation::declareDomains).expectedMembers(6));
        activate("b");
        assertServesFor(UNTIL_FORGOTTEN);

        for (final String id : SITE_B) {
            cluster.node(id).gossiper().stop();
            cluster.run(SETTLE);
            assertTrue(SITE_B.stream().allMatch(other -> other.equals(id) || isUp(other)), id);
            cluster.restart(id);
            cluster.await(id + " is UP", () -> isUp(id), SETTLE);
        }
        cluster.partition("b3");
        restart("b3");
        assertEquals(List.of("b1", "b2"), SITE_B.stream().filter(this::isUp).toList());
        cluster.heal();
        cluster.run(SETTLE);
        assertServesFor(SETTLE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"forget", "forgetFailedAfter", "retention"})
    void shouldKeepTheQuorumWhenTheLostSiteIsForgotten(final String cause) {
        final VirtualClusterBuilder builder =
                sites(FailoverSimulation::declareDomains).expectedMembers(6);
        start(cause.equals("forgetFailedAfter") ? builder.forgetFailedAfter(ofMinutes(1)) : builder);
        loseSiteAndFailOver();
        if (cause.equals("forget")) {
            SITE_A.forEach(id -> cluster.node("b1").gossiper().forget(NodeId.of(id)));
        }

        assertServesFor(UNTIL_FORGOTTEN);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void shouldRememberTheDomainsOfRemovedMembers(final int expectedMembers) {
        start(sites((all, node) -> {}).expectedMembers(expectedMembers));
        loseSiteAndFailOver();
        assertServesFor(UNTIL_REMOVED);
        assertEquals(3, cluster.node("b1").store().view().members().size());

        activate("ab");
        cluster.run(ofSeconds(1));
        assertFalse(isUp("b1"));
        activate("b");
        cluster.run(ofSeconds(1));
        assertServesFor(UNTIL_FORGOTTEN);
    }

    @Test
    void shouldNameTheRemedyWhenUndeclaredStandbyMembersCount() {
        start(sites((all, node) -> {}).expectedMembers(6));
        loseSiteAndFailOver();
        cluster.run(UNTIL_REMOVED);

        final String problem = Problems.text(cluster, "b1", "no-quorum");
        assertTrue(problem.startsWith("3 of 6 members up, 4 needed;") && problem.contains("memberDomains"), problem);
    }

    @Test
    void shouldReportASoleMemberWhenItsStandbyHasLeft() {
        start(sites(FailoverSimulation::declareDomains)
                .nodes("a1", "b1")
                .seedNodes(2)
                .expectedMembers(2));
        activate("b");
        cluster.run(UNTIL_FORGOTTEN);

        assertTrue(isUp("b1"));
        assertTrue(Problems.text(cluster, "b1", "sole-member").contains("a1 in 'a'"));
    }

    /** In the first case, two standby members and the node itself happen to be as many as the active members. */
    @ParameterizedTest
    @CsvSource({"a, a1 a2, 3", "ab, a1 a2 a3, 6"})
    void shouldCountTheWholeActiveSiteWhenTheStartConfigurationListsOnlyPeers(
            final String listed, final String standby, final int expected) {
        active = "b";
        final VirtualClusterBuilder builder = sites((all, node) -> {
            final NodeId self = node.config().nodeId();
            final Map<NodeId, GossipNodeConfiguration> peers = new TreeMap<>();
            for (final VirtualNode peer : all.nodes()) {
                if (listed.contains(domainOf(peer.id())) && !peer.id().equals(self)) {
                    peers.put(peer.id(), new GossipNodeConfiguration(peer.address(), domainOf(peer.id()), true));
                }
            }
            node.declarations()
                    .declare(
                            new GossipStartConfiguration(peers, List.of()),
                            all.node(self.value()).address());
        });
        start(builder.nodes(("b1 b2 b3 " + standby).split(" ")).expectedMembers(expected));

        cluster.partition("b3");
        restart("b3");

        assertEquals(List.of("b1", "b2"), SITE_B.stream().filter(this::isUp).toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReportTwoPossibleQuorumsUnlessTheDomainsAreIntroducedFirst(final boolean isSingleRollout) {
        final List<String> ids = List.of("a1", "a2", "b1", "b2", "b3");
        provider = QuorumProvider.majority();
        setsDomain = false;
        start(sites(FailoverSimulation::declareIds)
                .nodes(ids.toArray(String[]::new))
                .membershipMode(MembershipMode.MANAGED));
        setsDomain = true;
        if (!isSingleRollout) {
            ids.forEach(this::restart);
        }

        provider = QuorumProvider.failureDomains();
        ids.subList(0, 2).forEach(this::restart);
        assertEquals(isSingleRollout, reportsDifference());
        cluster.partition("a1", "a2");
        cluster.run(SETTLE);
        assertTrue(isUp("b1"));
        assertEquals(isSingleRollout, isUp("a1"));
        assertEquals(isSingleRollout, reportsDifference());

        cluster.heal();
        SITE_B.forEach(this::restart);
        assertFalse(reportsDifference());
    }

    @Test
    void shouldReportNoDifferenceWhenASiteIsDeactivatedAndAMemberRestarts() {
        start(sites(FailoverSimulation::declareIds).membershipMode(MembershipMode.MANAGED));
        activate("b");

        for (final String id : SITE_B) {
            assertEquals(Optional.empty(), cluster.runUntil(this::reportsDifference, ofSeconds(40)));
            cluster.crash(id);
            cluster.restart(id);
        }
    }

    @Test
    void shouldLetObserversFindAnActivatedSiteWithinThreeSeconds() {
        for (final long seed : Seeds.few(5)) {
            active = "ag";
            start(sites(FailoverSimulation::declareDomains)
                    .nodes("a1", "a2", "a3", "b1", "b2", "b3", "g1", "g2")
                    .onlookers("g1", "g2")
                    .membershipMode(MembershipMode.MANAGED)
                    .seed(seed));
            cluster.run(ofMinutes(3));
            SITE_A.forEach(cluster::interfaceDown);
            SITE_A.forEach(cluster::crash);
            cluster.run(SETTLE);

            activate("bg");

            cluster.await("the observers are UP", () -> isUp("g1") && isUp("g2"), ofSeconds(3));
            SITE_B.forEach(id -> assertEquals(
                    0, cluster.node(id).node().counters().value(NodeCounter.STALLS), "an activation is no stall"));
        }
    }

    /** No rule can prevent the second quorum, because b2 and b3 see the same as if b1 had crashed. */
    @Test
    void shouldNameManagedMembershipWhileAnUnlistedMemberIsActiveBesideStandbyMembers() {
        start(sites(FailoverSimulation::declareFirstSix).expectedMembers(6));
        cluster.add("b4");
        cluster.run(SETTLE);
        assertEquals(List.of(), Problems.codes(cluster, "b1"), "there are no standby members yet");
        cluster.leave("b4");
        activate("b");
        cluster.run(UNTIL_REMOVED);
        assertEquals(List.of(), Problems.codes(cluster, "b1"));

        cluster.partition("b2", "b3");
        cluster.run(ofMinutes(1));
        cluster.restart("b4");
        List.of("b5", "b6").forEach(cluster::add);
        cluster.run(ofMinutes(1));
        for (final String id : List.of("b1", "b5")) {
            final NodeHealth health = cluster.node(id).gossiper().health();
            assertTrue(health.ready(), health::summary);
            assertTrue(
                    health.problems().stream()
                            .anyMatch(problem -> problem.code().equals("declaration-ignored")
                                    && problem.fact().contains("b4")
                                    && problem.remedy().contains("MANAGED")),
                    health::toString);
        }

        UNDECLARED.forEach(cluster::leave);
        cluster.run(ofMinutes(2));
        assertFalse(Problems.codes(cluster, "b1").contains("declaration-ignored"));
    }

    /** The restarted nodes cannot know that the declaration is outdated, so the node that does know must not rely on it. */
    @Test
    void shouldHaveOneQuorumWhenUndeclaredMembersHaveReplacedStandbyMembers() {
        start(sites(FailoverSimulation::declareFirstSix).expectedMembers(6));
        List.of("a2", "a3").forEach(cluster::leave);
        List.of("b4", "b5").forEach(cluster::add);
        cluster.run(SETTLE);
        activate("b");
        assertServesFor(UNTIL_REMOVED);
        cluster.partition("b1", "b2");
        List.of("b1", "b2").forEach(cluster::crash);
        List.of("b1", "b2").forEach(cluster::restart);
        cluster.run(ofMinutes(1));
        assertFalse(isUp("b1") && isUp("b3"));
        cluster.heal();
        cluster.run(ofMinutes(1));
        List.of("b4", "b5").forEach(cluster::crash);
        assertServesFor(SETTLE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"forget", "forgetFailedAfter", "retention"})
    void shouldGiveNoQuorumToAMinorityThatForgetsUndeclaredMembers(final String cause) {
        final VirtualClusterBuilder builder =
                sites(FailoverSimulation::declareFirstSix).expectedMembers(6);
        start(cause.equals("forgetFailedAfter") ? builder.forgetFailedAfter(ofMinutes(1)) : builder);
        SITE_A.forEach(cluster::leave);
        UNDECLARED.forEach(cluster::add);
        cluster.run(SETTLE);
        activate("b");
        cluster.partition("b1", "b2");
        cluster.run(ofSeconds(40));
        if (cause.equals("forget")) {
            UNDECLARED.forEach(id -> cluster.node("b1").gossiper().forget(NodeId.of(id)));
        }
        assertEquals(Optional.empty(), cluster.runUntil(() -> isUp("b1") || !isUp("b3"), UNTIL_FORGOTTEN));
    }

    @Test
    void shouldTolerateAFailureAfterUndeclaredMembersHaveReturnedAndLeft() {
        start(sites(FailoverSimulation::declareFirstSix).expectedMembers(6).forgetFailedAfter(ofMinutes(1)));
        activate("b");
        UNDECLARED.forEach(cluster::add);
        cluster.run(SETTLE);
        UNDECLARED.forEach(cluster::crash);
        cluster.run(SETTLE);
        UNDECLARED.forEach(cluster::restart);
        cluster.run(SETTLE);
        UNDECLARED.forEach(cluster::leave);
        assertServesFor(UNTIL_REMOVED);
        cluster.crash("b3");
        cluster.run(SETTLE);
        assertTrue(isUp("b1"));
    }

    /** A node that restarts while its peer is still detecting the partition receives a table that is partly outdated. */
    @ParameterizedTest
    @ValueSource(strings = {"b1", "b1 b2"})
    void shouldGiveNoQuorumToAMinorityThatRestartsWithAnOutdatedDeclaration(final String restarted) {
        final List<String> ids = List.of(restarted.split(" "));
        for (int delayMs = 0; delayMs <= 20_000; delayMs += Seeds.usualOrFull(750, 250)) {
            active = "ab";
            start(sites(FailoverSimulation::declareFirstSix).expectedMembers(6).seed(delayMs));
            SITE_A.forEach(cluster::leave);
            UNDECLARED.forEach(cluster::add);
            activate("b");
            cluster.run(SETTLE);
            cluster.partition("b1", "b2");
            cluster.run(Duration.ofMillis(delayMs));
            ids.forEach(cluster::crash);
            ids.forEach(cluster::restart);
            cluster.run(ofSeconds(30));

            assertEquals(
                    Optional.empty(),
                    cluster.runUntil(() -> isUp("b1") || isUp("b2") || !isUp("b3"), UNTIL_FORGOTTEN),
                    "delayMs=" + delayMs);
        }
    }

    @Test
    void shouldRememberUndeclaredMembersThatFailedBeforeARestart() {
        start(sites(FailoverSimulation::declareFirstSix).expectedMembers(6));
        SITE_A.forEach(cluster::leave);
        UNDECLARED.forEach(cluster::add);
        activate("b");
        cluster.run(SETTLE);
        cluster.partition("b1", "b2", "b3");
        cluster.run(SETTLE);
        restart("b1");
        cluster.heal();
        cluster.partition("b1", "b2");
        cluster.run(ofSeconds(30));

        assertEquals(Optional.empty(), cluster.runUntil(() -> isUp("b1"), UNTIL_FORGOTTEN));
        assertTrue(isUp("b3"));
    }

    @Test
    void shouldGiveNoQuorumToAMinorityThatTheOtherSideHasReplaced() {
        start(sites(FailoverSimulation::declareFirstSix)
                .nodes("b3", "b1", "b2", "b4")
                .expectedMembers(6)
                .forgetFailedAfter(ofMinutes(1)));
        activate("b");
        cluster.partition("b1", "b2");
        List.of("b5", "b6").forEach(cluster::add);
        cluster.partition("b1", "b2");
        cluster.run(ofSeconds(30));

        assertEquals(Optional.empty(), cluster.runUntil(() -> isUp("b1") || !isUp("b3"), UNTIL_FORGOTTEN));
    }

    @Test
    void shouldHaveOneQuorumWhenMembersOfTheLargerSiteAreReplacedInAPartition() {
        active = "b";
        start(sites((all, node) -> declare(node, List.of("a1", "a2"), SITE_B))
                .nodes("b3", "b1", "b2", "a1", "a2")
                .expectedMembers(5));
        List.of("b4", "b5").forEach(cluster::add);
        cluster.partition("b1", "b2");
        cluster.run(ofSeconds(30));

        assertEquals(List.of("b3"), SITE_B.stream().filter(this::isUp).toList());
    }

    @Test
    void shouldGiveNoQuorumToTwoHalvesThatDeclareThemselvesAndForgetEachOther() {
        active = "b";
        start(sites((all, node) -> declare(
                        node, SITE_A, SITE_B.contains(node.config().nodeId().value()) ? SITE_B : UNDECLARED))
                .nodes("b1", "b2", "b3", "b4", "b5", "b6")
                .expectedMembers(6));
        assertTrue(isUp("b1") && isUp("b4"));
        cluster.partition("b1", "b2", "b3");
        cluster.run(ofSeconds(30));

        assertEquals(Optional.empty(), cluster.runUntil(() -> isUp("b1") || isUp("b4"), UNTIL_FORGOTTEN));
    }

    @Test
    void shouldGiveNoQuorumToAMinorityWhoseSiteHasGrownWhileItWasOnStandby() {
        start(sites(FailoverSimulation::declareFirstSix).expectedMembers(6).seedNodes(6));
        activate("a");
        cluster.run(UNTIL_REMOVED);
        SITE_A.forEach(cluster::leave);
        UNDECLARED.forEach(cluster::add);
        cluster.partition("b1", "b2");
        activate("b");
        cluster.run(SETTLE);

        assertEquals(List.of("b3"), SITE_B.stream().filter(this::isUp).toList());
    }

    /** In OPEN membership, these two nodes cannot tell whether undeclared members hold a quorum elsewhere. */
    @ParameterizedTest
    @EnumSource(MembershipMode.class)
    void shouldNeedManagedMembershipToStartWithFewerThanHalfOfTheMembers(final MembershipMode mode) {
        active = "b";
        start(sites(FailoverSimulation::declareFirstSix)
                .nodes("b1", "b2")
                .seedNodes(2)
                .membershipMode(mode)
                .expectedMembers(6));

        assertEquals(mode == MembershipMode.MANAGED, isUp("b1"));
        if (mode == MembershipMode.OPEN) {
            assertTrue(Problems.text(cluster, "b1", "no-quorum").contains("use MANAGED membership"));
        }
        cluster.add("b3");
        cluster.run(SETTLE);
        assertServesFor(SETTLE);
    }

    @Test
    void shouldKeepTheQuorumOfASmallSiteThatHasMetTheOther() {
        start(sites(FailoverSimulation::declareDomains)
                .nodes("a1", "b1", "a2", "b2", "a3", "b3", "a4")
                .expectedMembers(7));
        activate("b");

        assertServesFor(UNTIL_FORGOTTEN);
    }
}

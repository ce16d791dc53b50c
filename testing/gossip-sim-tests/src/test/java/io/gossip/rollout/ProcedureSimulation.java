package io.gossip.rollout;

import static io.gossip.rollout.Application.HOUR;
import static io.gossip.rollout.Operator.FOUR;
import static io.gossip.rollout.Operator.THREE;
import static io.gossip.rollout.Settings.DURABLE;
import static io.gossip.rollout.Settings.managed;
import static io.gossip.rollout.Settings.open;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossiperBuilder;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.Retention;
import io.gossip.StoreKey;
import io.gossip.StoreLimits;
import io.gossip.core.wire.PacketDescriptor;
import io.gossip.services.Services;
import io.gossip.sim.VirtualCluster;
import io.gossip.simulation.Seeds;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plays the steps of the manual's procedures in their order. Those that only roll one setting are rows of the {@link SettingTable}. */
@Tag("long")
class ProcedureSimulation {
    private static final List<String> FIVE = List.of("n4", "n3", "n2", "n1", "n0");
    private static final List<String> SIX = List.of("n5", "n4", "n3", "n2", "n1", "n0");
    private static final List<String> LOST = List.of("n4", "n3", "n2");
    private static final List<String> SURVIVORS = List.of("n1", "n0");
    private static final String OLD_KEY = Settings.key(1).text();
    private static final String NEW_KEY = Settings.key(2).text();

    private final Operator operator = new Operator(Seeds.few(1)[0]);

    // operations.md

    @Test
    void shouldChangeTheGossipVersionOrTheClusterIdWhenAllNodesStop() {
        operator.common = open(3).and(DURABLE);
        operator.startAll(THREE, Settings.NONE);
        reserve();
        for (final Settings next :
                List.<Settings>of(node -> node.gossipVersion("v2"), node -> node.clusterId("mall"), Settings.NONE)) {
            operator.stopAll();
            operator.startAll(THREE, next);
            assertReserved();
        }
    }

    @Test
    void shouldRestartAVirtualMachineThatWasPausedForLongerThanItIsRemembered() {
        final Duration retention = Duration.ofSeconds(15);
        operator.common = node -> node.retention(new Retention(retention, retention, retention));
        operator.startAll(FOUR, open(4));
        operator.cluster.suspend("n2");
        operator.run(Duration.ofMinutes(1));
        operator.kill("n2");
        operator.startAll(List.of("n2"), open(4));
    }

    @Test
    void shouldTurnAMemberIntoAnObserverAndBack() {
        operator.common = DURABLE;
        operator.startAll(FOUR, managed("n[0-3]"));
        operator.node("n3").updateSelf(StoreKey.utf8("note"), "");
        operator.application("n3").handOver();
        operator.roll(THREE, managed("n[0-2]"));
        operator.roll(List.of("n3"), managed("n[0-2]").and(GossiperBuilder::onlooker));
        operator.stop("n3");
        add("n3", THREE, managed("n[0-3]"));
        assertFalse(operator.node("n3").storeKeys().contains("note"));
    }

    // kubernetes.md and quorum.md

    @Test
    void shouldGrowAndShrinkAStatefulSetOfVoters() {
        operator.startAll(THREE, managed("n[0-2]"));
        add("n3", THREE, managed("n[0-3]"));
        operator.roll(FOUR, managed("n[0-3]").and(node -> node.voters("n[0-3]")));
        operator.roll(List.of("n2", "n1", "n0", "n3"), managed("n[0-3]"));
        remove("n3", THREE, managed("n[0-2]"));
    }

    @Test
    void shouldGrowAndShrinkADeployment() {
        operator.startAll(THREE, open(3));
        add("n3", THREE, open(4));
        operator.roll(FOUR, open(3));
        operator.stop("n3");
        operator.roll(THREE, open(3));
    }

    @Test
    void shouldScaleToZeroAndBack() {
        operator.startAll(THREE, managed("n[0-2]"));
        operator.stopAll();
        operator.startAll(THREE, managed("n[0-2]"));
    }

    @Test
    void shouldReplaceAMemberByOneWithAnotherId() {
        operator.startAll(FOUR, managed("n[0-3]"));
        add("n4", FOUR, managed("n[0-4]"));
        remove("n3", List.of("n4", "n2", "n1", "n0"), managed("n[0-2]", "n4"));
    }

    // leases.md

    @Test
    void shouldGoFromThreeVotersToFiveAndBackInSingleSteps() {
        operator.common = open(5);
        operator.startAll(FIVE, Settings.NONE);
        reserve();
        operator.roll(List.of("n3", "n4", "n2", "n1", "n0"), node -> node.voters("n[0-3]"));
        operator.roll(FIVE, node -> node.voters("n[0-4]"));
        operator.roll(List.of("n3", "n2", "n1", "n0", "n4"), node -> node.voters("n[0-3]"));
        operator.roll(List.of("n4", "n2", "n1", "n0", "n3"), Settings.NONE);
        assertReserved();
    }

    @Test
    void shouldLoseLocksWhenTheDepartingVoterRestartsFirst() {
        operator.startAll(FOUR, open(4).and(node -> node.voters("n[0-3]")));
        final String message = assertThrows(AssertionError.class, () -> operator.roll(FOUR, open(4)))
                .getMessage();
        assertTrue(message.contains("n0 has lost its lock"), message);
    }

    @Test
    void shouldTakeAnyListOfVotersWhenAllNodesStop() {
        operator.common = open(5).and(DURABLE);
        operator.startAll(FIVE, Settings.NONE);
        operator.stopAll();
        operator.startAll(FIVE, node -> node.voters("n[0-4]"));
    }

    // security.md

    @Test
    void shouldJoinAtOnceWhenEncryptionIsRolledBack() {
        operator.startAll(SIX, open(6).and(node -> node.keys(OLD_KEY, "plain")));
        operator.timeout = Duration.ofSeconds(8);
        operator.roll(SIX, open(6));
    }

    @Test
    void shouldNeitherAcceptNorSendPlainPacketsWhenKeysAreRequired() {
        operator.startAll(FOUR, open(4).and(node -> node.keys(OLD_KEY).requireKeys(true)));
        final Set<NodeAddress> plainSenders = new HashSet<>();
        operator.cluster.network().tap((lane, source, buffer, offset, length) -> {
            if (buffer.getByte(offset + PacketDescriptor.FLAGS_OFFSET) == 0) {
                plainSenders.add(new NodeAddress(source.host(), VirtualCluster.PORT));
            }
        });
        operator.restart("n3", open(4));
        operator.run(Duration.ofSeconds(30));
        assertEquals(Set.of(operator.node("n3").address()), plainSenders);
        assertFalse(operator.node("n3").health().ready());
        operator.awaitProblem("n0", "other-key");
    }

    @Test
    void shouldKeepWorkingWhenANewKeyIsDistributedBeforeTheOldIsRevoked() {
        operator.startAll(FOUR, open(4).and(node -> node.keys(OLD_KEY)));
        for (final String secondLine :
                List.of(OLD_KEY, "revoked %08x".formatted(Settings.key(1).id()))) {
            for (final String id : FOUR) {
                operator.cluster.keys(id, NEW_KEY, secondLine);
                operator.run(Duration.ofSeconds(10));
                operator.verify();
            }
        }
    }

    // journal.md and earlier-builds.md

    @Test
    void shouldKeepTokensAndReservationsWhenTheVotersGetEmptyDirectoriesInTurn() {
        operator.startAll(THREE, open(3).and(DURABLE));
        reserve();
        for (final String id : THREE) {
            operator.destroy(id);
            operator.startAll(List.of(id), open(3).and(DURABLE));
        }
        assertReserved();
    }

    // memory-and-latency.md

    @Test
    void shouldRaiseALimitAndLowerItAfterTheExcessKeysAreDeleted() {
        final List<StoreKey<String>> keys =
                IntStream.range(0, 1_500).mapToObj(i -> StoreKey.utf8("k" + i)).toList();
        operator.common = open(3).and(DURABLE);
        operator.startAll(THREE, Settings.NONE);
        operator.roll(THREE, node -> node.limits(StoreLimits.defaults().withMaxKeysPerOwner(2_048)));
        keys.forEach(key -> operator.node("n0").updateSelf(key, ""));
        operator.verify();
        keys.forEach(operator.node("n0")::removeSelf);
        operator.roll(THREE, Settings.NONE);
    }

    // troubleshooting.md

    @Test
    void shouldRecoverWhenEmptyNodesStartUnderTheIdsOfADeadMajority() {
        loseMajority(managed("n[0-4]").and(DURABLE));
        operator.startAll(LOST, managed("n[0-4]").and(DURABLE));
        assertReserved();
    }

    @Test
    void shouldRemoveADeadMajorityWhenTheRolloutDoesNotWaitForReadiness() {
        loseMajority(managed("n[0-4]").and(DURABLE));
        for (final String members : List.of("n[0-3]", "n[0-2]")) {
            SURVIVORS.forEach(id -> operator.restart(id, managed(members).and(DURABLE)));
        }
        operator.verify();
        assertReserved();
    }

    @Test
    void shouldReplaceAndForgetDeadMembers() {
        loseMajority(open(5));
        operator.start("n5", open(5));
        LOST.forEach(id -> operator.node("n0").forget(NodeId.of(id)));
        operator.verify();
    }

    @Test
    void shouldLowerTheExpectedMembersAfterALoss() {
        loseMajority(open(5));
        LOST.forEach(id -> operator.node("n0").forget(NodeId.of(id)));
        SURVIVORS.forEach(id -> operator.restart(id, open(2)));
        operator.verify();
    }

    @Test
    void shouldSeparateTwoMergedClusters() {
        final List<String> renamed = List.of("n5", "n4", "n2");
        operator.common = open(3).and(node -> node.voters("n0"));
        operator.startAll(SIX, Settings.NONE);
        renamed.forEach(operator::stop);
        operator.verify();
        renamed.forEach(id -> operator.start(id, node -> node.clusterId("mall").voters("n2")));
        operator.await(
                "each has a leader",
                () -> SIX.stream()
                                .filter(id -> operator.application(id).isLeader())
                                .count()
                        == 2);
        operator.await(
                "all are ready",
                () -> SIX.stream().allMatch(id -> operator.node(id).health().ready()));
        SIX.forEach(id -> assertEquals(
                3, Services.of(operator.node(id)).instances("billing").size()));
    }

    @Test
    void shouldAdmitANodeWhenAFullClusterRaisesItsLimit() {
        operator.startAll(
                THREE, open(3).and(node -> node.limits(StoreLimits.defaults().withMaxOwners(3))));
        operator.start("n3", open(3));
        operator.awaitProblem("n3", "cluster-full");
        operator.stop("n3");
        operator.roll(THREE, open(3));
        operator.startAll(List.of("n3"), open(3));
    }

    /** Nodes that do not list the new member yet hide its values, so the cluster is verified only at the end. */
    private void add(final String member, final List<String> others, final Settings settings) {
        operator.start(member, settings);
        operator.await(
                member + " is ready", () -> operator.node(member).health().ready());
        for (final String id : others) {
            operator.restart(id, settings);
            operator.await(id + " is ready", () -> operator.node(id).health().ready());
        }
        operator.verify();
    }

    private void remove(final String member, final List<String> others, final Settings settings) {
        operator.application(member).handOver();
        operator.roll(others, settings);
        operator.stop(member);
        operator.verify();
    }

    private void loseMajority(final Settings settings) {
        operator.startAll(FIVE, settings);
        reserve();
        LOST.forEach(operator::destroy);
        operator.run(Duration.ofMinutes(2));
        assertFalse(operator.node("n0").health().ready());
    }

    private void reserve() {
        result(operator.application("n0")
                        .duties
                        .lock("payout", HOUR)
                        .reserved()
                        .atLeast(HOUR)
                        .acquireAsync(HOUR))
                .lock()
                .orElseThrow()
                .close();
    }

    private void assertReserved() {
        assertTrue(result(operator.application("n0").duties.reservationAsync("payout"))
                .isPresent());
    }

    private <T> T result(final CompletableFuture<T> future) {
        operator.await("the voters reply", future::isDone);
        return future.join();
    }
}

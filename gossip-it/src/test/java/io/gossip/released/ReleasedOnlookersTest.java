package io.gossip.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.GossipStore;
import io.gossip.MembershipMode;
import io.gossip.NodeAddress;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.NodeUpdate;
import io.gossip.Question;
import io.gossip.StoreKey;
import io.gossip.sim.VirtualCluster;
import io.gossip.sim.VirtualNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three members, one of them of the release before onlookers, and three onlookers. */
@Tag("long")
class ReleasedOnlookersTest {
    private static final StoreKey<String> KEY = StoreKey.utf8("key");
    private static final Question<String, String> QUESTION = Question.utf8("question");
    private static final NodeAddress OLD = new NodeAddress("10.9.9.1", VirtualCluster.PORT);
    /** Two who were cut off from each other try again every 30 s or so. */
    private static final Duration LIMIT = Duration.ofMinutes(2);
    /** Until all know for sure who is cut off. */
    private static final Duration CUT = Duration.ofSeconds(20);

    private static final int MEMBERS = 3;
    private static final int NODES = 6;

    private final VirtualCluster cluster = VirtualCluster.builder()
            .nodes("n0", "n1", "look0", "look1", "look2")
            .onlookers("look0", "look1", "look2")
            .membershipMode(MembershipMode.MANAGED)
            .start();
    /** The members first. */
    private final List<GossipStore> stores = new ArrayList<>();

    private final List<NodeAddress> addresses = new ArrayList<>();
    private GossipStore old;

    @BeforeEach
    void start() throws IOException {
        final Map<NodeId, NodeUpdate> members = new LinkedHashMap<>();
        members.put(NodeId.of("n0"), NodeUpdate.member(cluster.node("n0").address()));
        members.put(NodeId.of("n1"), NodeUpdate.member(cluster.node("n1").address()));
        members.put(NodeId.of("old"), NodeUpdate.member(OLD));
        final VirtualMember released =
                ReleasedCore.of(ReleasedBuild.findOrSkip(Release.SECOND)).newMember();
        released.joinDeclared(cluster, "old", OLD.toString(), members);
        old = released.store();
        stores.add(old);
        addresses.add(OLD);
        for (final VirtualNode node : cluster.nodes()) {
            node.gossiper().updateCluster(members);
            stores.add(node.store());
            addresses.add(node.address());
        }
        awaitAll();
    }

    private void awaitAll() {
        cluster.await(
                "all see all members",
                () -> stores.stream()
                        .allMatch(
                                store -> store.view().quorum().up() == MEMBERS && store.selfStatus() == NodeStatus.UP),
                LIMIT);
    }

    @Test
    void shouldReadAndAskEverybodyAndDisturbNobody() {
        final VirtualNode onlooker = cluster.node("look0");
        for (final GossipStore member : stores.subList(0, MEMBERS)) {
            member.updateSelf(KEY, "by " + member.nodeId());
        }
        cluster.await(
                "all is read",
                () -> stores.subList(0, MEMBERS).stream()
                        .allMatch(member -> onlooker.store()
                                .value(member.nodeId(), KEY)
                                .equals(Optional.of("by " + member.nodeId()))),
                LIMIT);
        cluster.node("n1").messenger().answer(QUESTION, asked -> asked.answer("yes, " + asked.value()));
        final CompletableFuture<String> answer =
                onlooker.messenger().ask(NodeId.of("n1"), QUESTION, "look0", Duration.ofSeconds(1));
        cluster.await("the answer", answer::isDone, LIMIT);
        assertEquals("yes, look0", answer.join());
        cluster.run(LIMIT);
        for (final GossipStore store : stores) {
            assertEquals(
                    MEMBERS, store.view().quorum().members(), store.nodeId().value());
            assertEquals(MEMBERS, store.view().quorum().up(), store.nodeId().value());
        }
        for (final VirtualNode node : cluster.nodes()) {
            assertEquals(
                    List.of(), node.gossiper().health().problems(), node.id().value());
        }
        assertEquals(MEMBERS, old.view().members().size());
    }

    /** Wherever the network is cut, and into however many parts, whoever sees two of the members has a quorum, and nobody else. */
    @Test
    void shouldNeverSeeTwoQuorums() {
        final int cuts = cut(new int[NODES], 0, 0);
        assertEquals(203, cuts, "ways to part six nodes");
    }

    /** @return in how many ways the nodes from that one on can be parted, which have all been tried */
    private int cut(final int[] parts, final int node, final int partCount) {
        if (node == NODES) {
            tryCut(parts, partCount);
            return 1;
        }
        int count = 0;
        for (int part = 0; part <= partCount; part++) {
            parts[node] = part;
            count += cut(parts, node + 1, Math.max(partCount, part + 1));
        }
        return count;
    }

    private void tryCut(final int[] parts, final int partCount) {
        final List<Set<NodeAddress>> groups = new ArrayList<>();
        final int[] members = new int[partCount];
        for (int part = 0; part < partCount; part++) {
            groups.add(new HashSet<>());
        }
        for (int node = 0; node < NODES; node++) {
            groups.get(parts[node]).add(addresses.get(node));
            members[parts[node]] += node < MEMBERS ? 1 : 0;
        }
        cluster.network().faults().partition(groups);
        cluster.run(CUT);
        for (int node = 0; node < NODES; node++) {
            final GossipStore store = stores.get(node);
            final boolean isMajority = members[parts[node]] > MEMBERS / 2;
            assertEquals(isMajority, store.view().quorum().inQuorum(), store.nodeId() + " in " + groups);
            assertEquals(isMajority, store.selfStatus() == NodeStatus.UP, store.nodeId() + " in " + groups);
        }
        cluster.network().faults().heal();
        awaitAll();
    }
}

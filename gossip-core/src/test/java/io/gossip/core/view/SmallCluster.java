package io.gossip.core.view;

import io.gossip.ClusterDomainState;
import io.gossip.MembershipMode;
import io.gossip.NodeConfig;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.NodeUpdate;
import io.gossip.QuorumProvider;
import io.gossip.QuorumStatus;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.membership.MemberList;
import io.gossip.core.membership.MemberSnapshot;
import io.gossip.core.wire.MemberClaim;
import io.gossip.core.wire.MemberState;
import io.gossip.store.SlotHash;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The settings that all members of a small cluster share, from which a test derives the quorum of each.
 *
 * @param domains one letter for each member, which names its failure domain. A capital letter stands for a member that is never declared
 * @param declared the domains whose members are in {@code memberDomains}
 * @param active the active domains
 */
record SmallCluster(MembershipMode mode, String domains, String declared, String active, int expectedMembers) {
    /** The state of a peer as one node knows it. */
    enum Peer {
        UP,
        /** Has just joined, or this node has restarted, so that its domain has not been learned. */
        UP_UNLEARNED,
        /** Is still in the table as alive, but does not receive this node's packets. */
        CUT_OFF,
        FAILED,
        /** Failed before this node restarted, and is known only from the tables of others. */
        FAILED_UNLEARNED,
        REMOVED,
        REMOVED_UNLEARNED,
        /** Has left, or was passed to {@code forget}. */
        LEFT,
        /** Its tombstone has expired, or this node has restarted without meeting it. */
        FORGOTTEN,
        /** Has been forgotten after a failure that this node has seen. */
        FAILED_AND_FORGOTTEN;

        boolean isReached() {
            return this == UP || this == UP_UNLEARNED;
        }

        boolean isRemoved() {
            return this == REMOVED || this == REMOVED_UNLEARNED;
        }

        boolean isRemembered() {
            return this != LEFT && !isForgotten();
        }

        boolean isForgotten() {
            return this == FORGOTTEN || this == FAILED_AND_FORGOTTEN;
        }

        boolean isLearned() {
            return this != UP_UNLEARNED && this != FAILED_UNLEARNED && this != REMOVED_UNLEARNED && !isForgotten();
        }
    }

    int size() {
        return domains.length();
    }

    String domainOf(final int member) {
        return domains.substring(member, member + 1).toLowerCase(Locale.ROOT);
    }

    boolean isActive(final int member) {
        return active.contains(domainOf(member));
    }

    boolean isDeclared(final int member) {
        return declared.indexOf(domains.charAt(member)) >= 0;
    }

    Node node(final int self, final QuorumProvider provider) {
        final NodeConfig config = Cluster.config(self)
                .membershipMode(mode)
                .expectedMembers(expectedMembers)
                .clusterDomain(domainOf(self))
                .quorumProvider(provider)
                .build();
        final Map<NodeId, NodeUpdate> nodes = new HashMap<>();
        final Map<NodeId, String> configured = new HashMap<>();
        final Map<String, ClusterDomainState> activeMap = new HashMap<>();
        for (int member = 0; member < size(); member++) {
            if (mode == MembershipMode.MANAGED) {
                nodes.put(Cluster.id(member), new NodeUpdate(Optional.empty(), true, ""));
            }
            if (isDeclared(member)) {
                configured.put(Cluster.id(member), domainOf(member));
            }
            if (isActive(member)) {
                activeMap.put(domainOf(member), ClusterDomainState.ACTIVE);
            }
        }
        final Declaration declaration = Declaration.first(config)
                .withNodes(nodes, nodes.keySet(), config.nodeId(), Instant.EPOCH)
                .withConfiguredDomains(configured, config.nodeId())
                .withDomains(new Declaration.Domains(domainOf(self), activeMap));
        return new Node(self, declaration, new ViewComposer(config, Cluster.address(self)));
    }

    /** One member, which evaluates its quorum with the production code. Its own entry in a list of peers is ignored. */
    final class Node {
        private final int self;
        private final Declaration first;
        private final ViewComposer composer;
        private final List<MemberClaim> claims =
                IntStream.range(0, size()).mapToObj(Cluster::alive).toList();

        private Node(final int self, final Declaration first, final ViewComposer composer) {
            this.self = self;
            this.first = first;
            this.composer = composer;
        }

        /** Returns the quorum of a node that has seen at most the given number of members present at once. */
        QuorumStatus quorum(final List<Peer> peers, final int mostPresent) {
            final Declaration declaration =
                    composer.rule.afterJoin(declaration(peers), claims.get(self).id(), mostPresent);
            return composer.compose(table(peers), declaration).quorum();
        }

        ComparedMembers compared(final List<Peer> peers) {
            return ComparedMembers.of(composer.rule, declaration(peers), Cluster.HASH);
        }

        /** Returns how many failures are recorded after the members from 1 to the given one have failed. */
        int rememberedFailures(final int lastMember) {
            Declaration declaration = first;
            for (int member = 1; member <= lastMember; member++) {
                declaration = composer.rule.afterFailure(declaration, Cluster.id(member));
            }
            return declaration.peerDomains().failed().size();
        }

        private Declaration declaration(final List<Peer> peers) {
            PeerDomains known = first.peerDomains();
            for (int member = 0; member < size(); member++) {
                if (member != self && !isDeclared(member) && peers.get(member).isLearned()) {
                    known = known.withLearned(claims.get(member).id(), domainOf(member));
                }
            }
            Declaration declaration = first.withPeerDomains(known);
            for (int member = 0; member < size(); member++) {
                if (member != self && peers.get(member) == Peer.FAILED_AND_FORGOTTEN) {
                    declaration = composer.rule.afterFailure(
                            declaration, claims.get(member).id());
                }
            }
            return declaration;
        }

        private TableSnapshot table(final List<Peer> peers) {
            final List<MemberSnapshot> listed = new ArrayList<>();
            final List<NodeId> removed = new ArrayList<>();
            final Map<NodeId, Instant> cutOff = new HashMap<>();
            for (int member = 0; member < size(); member++) {
                final MemberClaim claim = claims.get(member);
                final Peer peer = member == self ? Peer.FORGOTTEN : peers.get(member);
                switch (peer) {
                    case UP, UP_UNLEARNED, CUT_OFF -> listed.add(MemberSnapshot.first(claim, MemberState.ALIVE, 1));
                    case FAILED, FAILED_UNLEARNED -> listed.add(MemberSnapshot.first(claim, MemberState.DEAD, 1));
                    case LEFT -> listed.add(MemberSnapshot.first(claim, MemberState.LEFT, 1));
                    case REMOVED, REMOVED_UNLEARNED -> removed.add(claim.id());
                    case FORGOTTEN, FAILED_AND_FORGOTTEN -> {}
                }
                if (peer == Peer.CUT_OFF) {
                    cutOff.put(claim.id(), Instant.EPOCH);
                }
            }
            final int present =
                    (int) listed.stream().filter(MemberSnapshot::isPresent).count();
            final int counted =
                    (int) listed.stream().filter(MemberSnapshot::counts).count();
            return new TableSnapshot(
                    1,
                    1,
                    NodeStatus.UP,
                    claims.get(self).incarnation(),
                    new MemberList(listed, present, counted, new SlotHash(7)),
                    removed,
                    Set.of(),
                    Optional.empty(),
                    cutOff,
                    new TableSnapshot.Dates(Instant.EPOCH, Instant.EPOCH, Map.of()));
        }
    }
}

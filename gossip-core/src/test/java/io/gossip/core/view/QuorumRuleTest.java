package io.gossip.core.view;

import static io.gossip.MembershipMode.MANAGED;
import static io.gossip.MembershipMode.OPEN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.QuorumMembership;
import io.gossip.QuorumProvider;
import io.gossip.QuorumStatus;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.view.SmallCluster.Peer;
import io.gossip.core.wire.MemberSetSummary;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the quorum of failure domains for every state that member 0 of a small cluster can be in. Two sides of a partition cannot both
 * reach a majority of the active members, so safety follows from the verdict of each node alone. Clusters with unlisted members
 * are checked for pairs of sides instead, because no node knows all of their members.
 *
 * <p>All checks assume that the nodes have the same list of members and the same active map, and that each side has noticed the partition.
 */
class QuorumRuleTest {
    /** Applies the built-in rule to the input of an application's provider, which is that of release 10. */
    private static final QuorumProvider UNCORRECTED = new QuorumProvider() {
        @Override
        public QuorumStatus evaluate(final QuorumMembership membership) {
            return QuorumProvider.failureDomains().evaluate(membership);
        }

        @Override
        public boolean goesByDomains() {
            return true;
        }
    };

    @Test
    void shouldBeSafeAndMakeProgressAmongFourMembers() {
        checkAll("aabb");
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"aaabbb", "aaaabb", "aabbbb", "aaaaab", "abbbbb", "aaabb", "aabbcc"})
    void shouldBeSafeAndMakeProgressAmongUpToSixMembers(final String domains) {
        checkAll(domains);
    }

    @Tag("long")
    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"aaabbc", "aabbbc", "abbccc", "aaaabc", "abcccc"})
    void shouldBeSafeAndMakeProgressInThreeUnequalDomains(final String domains) {
        checkAll(domains);
    }

    private static void checkAll(final String domains) {
        for (final SmallCluster cluster : clusters(domains)) {
            final SmallCluster.Node node = cluster.node(0, QuorumProvider.failureDomains());
            final SmallCluster.Node uncorrected = cluster.node(0, UNCORRECTED);
            forEachState(cluster, new ArrayList<>(List.of(Peer.UP)), peers -> {
                final QuorumStatus released = uncorrected.quorum(peers, cluster.size());
                new State(cluster, peers, node.quorum(peers, cluster.size()), released).check();
            });
        }
    }

    private static List<SmallCluster> clusters(final String domains) {
        final List<String> subsets = new ArrayList<>(List.of(""));
        domains.chars()
                .distinct()
                .forEach(domain -> List.copyOf(subsets).forEach(set -> subsets.add(set + (char) domain)));
        final List<SmallCluster> clusters = new ArrayList<>();
        for (final String declared : subsets) {
            for (final String active : subsets) {
                final int activeSize = (int) domains.chars()
                        .filter(domain -> active.indexOf(domain) >= 0)
                        .count();
                clusters.add(new SmallCluster(MANAGED, domains, declared, active, 0));
                IntStream.of(0, activeSize, domains.length())
                        .distinct()
                        .forEach(expected -> clusters.add(new SmallCluster(OPEN, domains, declared, active, expected)));
            }
        }
        return clusters;
    }

    /** Skips the states that differ only in the order of a domain's peers, or in whether a declared domain has been learned, and the one that matters only for unlisted members. */
    private static void forEachState(
            final SmallCluster cluster, final List<Peer> peers, final Consumer<List<Peer>> action) {
        final int next = peers.size();
        if (next == cluster.size()) {
            action.accept(peers);
            return;
        }
        final boolean isSameDomain = next > 1 && cluster.domainOf(next).equals(cluster.domainOf(next - 1));
        for (final Peer peer : Peer.values()) {
            final boolean isRedundant = (isSameDomain && peer.compareTo(peers.get(next - 1)) < 0)
                    || (cluster.isDeclared(next) && peer.isRemembered() && !peer.isLearned())
                    || peer == Peer.FAILED_AND_FORGOTTEN;
            if (!isRedundant) {
                peers.add(peer);
                forEachState(cluster, peers, action);
                peers.remove(next);
            }
        }
    }

    private record State(SmallCluster cluster, List<Peer> peers, QuorumStatus quorum, QuorumStatus uncorrected) {
        void check() {
            assertEquals(releasedSize(), uncorrected.members(), () -> "input of other providers: " + this);
            assertEquals(count(this::isUp), quorum.up(), this::toString);
            if (!cluster.isActive(0)) {
                assertFalse(quorum.inQuorum(), () -> "standby: " + this);
            } else if (quorum.inQuorum()) {
                checkSafety();
            } else {
                checkProgress();
            }
        }

        private void checkSafety() {
            final int active = count(cluster::isActive);
            if (2 * count(i -> cluster.isActive(i) && peers.get(i).isReached()) > active) {
                return;
            }
            // The manual lists this case: OPEN membership without the whole size, on a side that no longer knows the
            // other.
            final boolean isListed = cluster.mode() == OPEN
                    && cluster.expectedMembers() < cluster.size()
                    && count(i -> cluster.isActive(i) && !peers.get(i).isRemembered()) > 0;
            assertTrue(isListed, () -> "safety: " + this);
            if (cluster.expectedMembers() >= active) {
                assertTrue(uncorrected.inQuorum(), () -> "a minority has gained a quorum: " + this);
            }
        }

        private void checkProgress() {
            assertFalse(uncorrected.inQuorum(), () -> "a quorum was lost: " + this);
            final int active = count(cluster::isActive);
            final boolean knowsStandby = count(i -> !cluster.isActive(i) && isCounted(i) && !isDomainKnown(i)) == 0;
            // Where release 10 can hold a quorum, replacements for these members must not be able to form a second one.
            final boolean mayBeReplaced = 2 * active > cluster.size() && 2 * count(this::isUp) < cluster.size();
            final boolean knowsExpected = cluster.expectedMembers() <= active + count(this::isListedStandby)
                    || (count(cluster::isDeclared) == cluster.size() && !mayBeReplaced);
            assertFalse(2 * count(this::isUp) > active && knowsStandby && knowsExpected, () -> "progress: " + this);
        }

        private int releasedSize() {
            return Math.max(cluster.expectedMembers(), count(this::isCounted)) - count(this::isListedStandby);
        }

        private boolean isDomainKnown(final int member) {
            return cluster.isDeclared(member) || peers.get(member).isLearned();
        }

        private boolean isUp(final int member) {
            return cluster.isActive(member) && peers.get(member).isReached() && isDomainKnown(member);
        }

        private boolean isCounted(final int member) {
            return cluster.mode() == MANAGED
                    || (peers.get(member).isRemembered() && peers.get(member) != Peer.UP_UNLEARNED);
        }

        /** A member whose domain is unknown is presented in the domain of member 0. */
        private boolean isListedStandby(final int member) {
            return isCounted(member)
                    && (cluster.mode() == MANAGED || !peers.get(member).isRemoved())
                    && !cluster.isActive(isDomainKnown(member) ? member : 0);
        }

        private int count(final IntPredicate condition) {
            return (int) IntStream.range(0, cluster.size()).filter(condition).count();
        }
    }

    /** Domain a is active, the standby members have left, and {@code expectedMembers} is the length of the list. */
    @ParameterizedTest
    @ValueSource(strings = {"aaaAAAAbbb", "aaaAAAbb", "aaaaAAAAbb", "aaAAAAbbbb"})
    void shouldGiveNoSecondQuorumToUnlistedMembersThatANodeCouldKnowOf(final String domains) {
        final SmallCluster cluster = new SmallCluster(
                OPEN, domains, "ab", "a", domains.replace("A", "").length());
        final List<Side> sides = Side.withQuorum(cluster);
        assertFalse(sides.isEmpty());
        for (final Side side : sides) {
            for (final Side other : sides) {
                final boolean areDisjoint = side.listed + other.listed <= Side.listedOf(cluster)
                        && side.unlisted + other.unlisted <= Side.unlistedOf(cluster);
                assertTrue(
                        !areDisjoint || !side.deducts || side.isExcusedBeside(other, cluster),
                        () -> "two quorums: " + side + " and " + other);
            }
        }
    }

    /**
     * One side of a partition that has a quorum.
     *
     * @param listed how many of its members are listed
     * @param unlisted how many are not
     * @param knownElsewhere how many further unlisted members it has seen fail
     * @param deducts whether it would have no quorum if absent standby members counted
     */
    private record Side(int listed, int unlisted, int knownElsewhere, boolean hasMetHalf, boolean deducts) {
        static int listedOf(final SmallCluster cluster) {
            return cluster.domains().indexOf('A');
        }

        static int unlistedOf(final SmallCluster cluster) {
            return cluster.domains().indexOf('b') - listedOf(cluster);
        }

        static List<Side> withQuorum(final SmallCluster cluster) {
            final List<Side> sides = new ArrayList<>();
            for (int listed = 0; listed <= listedOf(cluster); listed++) {
                for (int unlisted = listed == 0 ? 1 : 0; unlisted <= unlistedOf(cluster); unlisted++) {
                    for (int known = 0; unlisted + known <= unlistedOf(cluster); known++) {
                        addViews(cluster, listed, unlisted, known, sides);
                    }
                }
            }
            return sides;
        }

        private static void addViews(
                final SmallCluster cluster,
                final int listed,
                final int unlisted,
                final int known,
                final List<Side> sides) {
            final int self = listed > 0 ? 0 : listedOf(cluster);
            for (final Peer failure : List.of(Peer.FAILED, Peer.FAILED_AND_FORGOTTEN)) {
                final List<Peer> peers = new ArrayList<>(Collections.nCopies(listed, Peer.UP));
                peers.addAll(Collections.nCopies(listedOf(cluster) - listed, failure));
                peers.addAll(Collections.nCopies(unlisted, Peer.UP));
                peers.addAll(Collections.nCopies(known, failure));
                peers.addAll(Collections.nCopies(cluster.size() - peers.size(), Peer.FORGOTTEN));
                final boolean deducts =
                        !cluster.node(self, UNCORRECTED).quorum(peers, 1).inQuorum();
                for (final int mostPresent : List.of(listed + unlisted, cluster.expectedMembers())) {
                    if (cluster.node(self, QuorumProvider.failureDomains())
                            .quorum(peers, mostPresent)
                            .inQuorum()) {
                        sides.add(new Side(
                                listed, unlisted, known, 2 * mostPresent >= cluster.expectedMembers(), deducts));
                    }
                }
            }
        }

        /** The manual lists these cases. Each needs members on the other side that this one has never seen. */
        boolean isExcusedBeside(final Side other, final SmallCluster cluster) {
            final boolean exceedsExpected =
                    listed + unlisted + other.listed + other.unlisted > cluster.expectedMembers();
            // A site that has failed over cannot tell this partition from a crash that it must survive.
            final boolean looksLikeCrash =
                    hasMetHalf && unlisted + knownElsewhere == 0 && 2 * listedOf(cluster) <= cluster.expectedMembers();
            return other.unlisted > knownElsewhere && (exceedsExpected || looksLikeCrash);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"aaabbb", "aabbb", "aabbcc"})
    void shouldFindNoConflictWhenAllMembersHaveTheSameSettings(final String domains) {
        for (final SmallCluster cluster : clusters(domains).stream()
                .filter(each -> each.mode() == MANAGED)
                .toList()) {
            for (int there = 1; there < cluster.size(); there++) {
                final MemberSetSummary announced =
                        compared(cluster, there, Peer.UP).announced();

                // Release 10 ignores learned domains, and compares what it would announce itself.
                assertEquals(compared(cluster, there, Peer.UP_UNLEARNED).announced(), announced);
                for (final Peer state : List.of(Peer.UP, Peer.UP_UNLEARNED)) {
                    assertFalse(
                            compared(cluster, 0, state).conflictsWith(Cluster.id(there), announced), cluster::toString);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"abbbb", "aabbb", "aaabb", "aaaab", "aaabbb", "aaaabb", "aaabc", "aaaabc"})
    void shouldFindAConflictExactlyIfAPeerThatIgnoresDomainsCanHoldAnotherQuorum(final String domains) {
        final SmallCluster cluster = new SmallCluster(MANAGED, domains, "c", "a", 0);
        final int peer = domains.indexOf('b');
        final MemberSetSummary theirs = cluster.node(peer, QuorumProvider.majority())
                .compared(Collections.nCopies(cluster.size(), Peer.UP))
                .announced();
        final int neededHere = peer / 2 + 1;
        final int neededThere = cluster.size() / 2 + 1;

        assertEquals(
                neededHere + neededThere <= cluster.size(),
                compared(cluster, 0, Peer.UP).conflictsWith(Cluster.id(peer), theirs));
    }

    @Test
    void shouldRememberNoMoreUndeclaredFailuresThanExpectedMembers() {
        final SmallCluster.Node node =
                new SmallCluster(OPEN, "aabb", "ab", "a", 4).node(0, QuorumProvider.failureDomains());

        assertEquals(0, node.rememberedFailures(3));
        assertEquals(1, node.rememberedFailures(4));
        assertEquals(4, node.rememberedFailures(100));
    }

    private static ComparedMembers compared(final SmallCluster cluster, final int member, final Peer peers) {
        return cluster.node(member, QuorumProvider.failureDomains())
                .compared(Collections.nCopies(cluster.size(), peers));
    }
}

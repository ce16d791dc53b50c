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
 * reach a majority of the active members, so safety follows from the verdict of each node alone.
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
                final State state = new State(cluster, peers, node.quorum(peers, (cluster.size() + 1) / 2), released);
                state.check();
                if (cluster.expectedMembers() == cluster.size()) {
                    state.checkBeforeMeetingHalf(node.quorum(peers, (cluster.size() - 1) / 2));
                }
            });
        }
    }

    private static List<SmallCluster> clusters(final String domains) {
        final List<String> subsets = new ArrayList<>(List.of(""));
        domains.chars().distinct().forEach(domain -> List.copyOf(subsets)
                .forEach(set -> subsets.add(set + (char) domain)));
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

    /** Skips the states that differ only in the order of a domain's peers, or in whether a declared domain has been learned. */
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
                    || (cluster.isDeclared(next) && peer.isRemembered() && !peer.isLearned());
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

        /** Undeclared members that this node has never met could hold a majority of the expected members. */
        void checkBeforeMeetingHalf(final QuorumStatus early) {
            final boolean isHalfUp = 2 * quorum.up() >= cluster.expectedMembers();
            assertEquals(isHalfUp ? quorum.inQuorum() : uncorrected.inQuorum(), early.inQuorum(), this::toString);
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

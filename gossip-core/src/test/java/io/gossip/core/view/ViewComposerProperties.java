package io.gossip.core.view;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.ClusterView;
import io.gossip.MembershipMode;
import io.gossip.NodeConfig;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.NodeUpdate;
import io.gossip.QuorumMembership;
import io.gossip.QuorumProvider;
import io.gossip.QuorumStatus;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Parts;
import io.gossip.core.membership.FailedMemberExpiry;
import io.gossip.core.membership.MemberList;
import io.gossip.core.wire.MemberState;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** Where the provider allows it, {@link ViewComposer} counts members instead of composing the view. Both must give the same result. */
class ViewComposerProperties {
    private static final int STEPS = 30;
    private static final Instant SINCE = Instant.ofEpochSecond(1_000);

    /** A majority that records the numbers which the shortcut passes to it. */
    private static final class RecordingMajority implements QuorumProvider {
        private List<Integer> counted = List.of();

        @Override
        public QuorumStatus evaluate(final QuorumMembership membership) {
            return QuorumProvider.majority().evaluate(membership);
        }

        @Override
        public boolean holds(final int memberCount, final int up, final Supplier<? extends QuorumMembership> members) {
            counted = List.of(memberCount, up);
            return QuorumProvider.majority().holds(memberCount, up, members);
        }
    }

    @Property(tries = 200)
    void shouldCountWhatTheComposedViewShows(
            @ForAll final long seed,
            @ForAll @IntRange(min = 1, max = 8) final int peers,
            @ForAll @IntRange(max = 10) final int expectedMembers) {
        final Random random = new Random(seed);
        final RecordingMajority provider = new RecordingMajority();
        final NodeConfig config = Cluster.config(0)
                .membershipMode(MembershipMode.OPEN)
                .expectedMembers(expectedMembers)
                .quorumProvider(provider)
                .build();
        final ViewComposer composer = new ViewComposer(config, Cluster.address(0));
        final Declaration declaration = Declaration.first(config);
        final Parts parts = new Parts();
        for (int step = 0; step < STEPS; step++) {
            changeMembers(parts, peers, random);
            final TableSnapshot table = table(parts.table.snapshot(), peers, random);
            final QuorumStatus composed = composer.compose(table, declaration).quorum();

            final boolean holds = composer.inQuorum(table, declaration, () -> {
                throw new AssertionError("the shortcut needs no view");
            });

            assertEquals(List.of(composed.members(), composed.up()), provider.counted);
            assertEquals(composed.inQuorum(), holds);

            // The shortcut must not ignore a status that the application has set.
            final NodeId peer = Cluster.id(1 + random.nextInt(peers));
            final Declaration overridden = declaration.withOpinions(declaration
                    .opinions()
                    .with(
                            peer,
                            anyOf(NodeStatus.values(), random),
                            table.members().find(peer)));
            final ClusterView view = composer.compose(table, overridden);
            assertEquals(view.quorum().inQuorum(), composer.inQuorum(table, overridden, () -> view));
        }
    }

    @Property(tries = 300)
    void shouldCountForTheBuiltInProvidersWithoutComposingTheView(
            @ForAll final long seed,
            @ForAll final MembershipMode mode,
            @ForAll final boolean isNoop,
            @ForAll @IntRange(min = 1, max = 8) final int peers) {
        final Random random = new Random(seed);
        final NodeConfig config = Cluster.config(0)
                .membershipMode(mode)
                .expectedMembers(mode == MembershipMode.OPEN ? random.nextInt(10) : 0)
                .quorumProvider(isNoop ? QuorumProvider.noop() : QuorumProvider.majority())
                .build();
        final ViewComposer composer = new ViewComposer(config, Cluster.address(0));
        final Supplier<ClusterView> noView = () -> {
            throw new AssertionError("counting needs no view");
        };
        final Parts parts = new Parts();
        for (int step = 0; step < STEPS; step++) {
            changeMembers(parts, peers, random);
            final TableSnapshot table = table(parts.table.snapshot(), peers, random);
            final Declaration declaration = declaration(config, table, peers, random);
            final QuorumStatus whole = composer.compose(table, declaration).quorum();

            assertEquals(
                    new QuorumStatus(whole.inQuorum(), whole.members(), whole.needed(), whole.up(), Map.of()),
                    composer.quorumCounts(table, declaration, noView));
            if (declaration.opinions().ofSelf().isEmpty()) {
                assertEquals(whole.inQuorum(), composer.inQuorum(table, declaration, noView));
            }
        }
    }

    @Example
    void shouldLetAnotherProviderEvaluateTheDeclaredMembers() {
        final RecordingMajority provider = new RecordingMajority();
        final NodeConfig config = Cluster.config(0)
                .membershipMode(MembershipMode.MANAGED)
                .quorumProvider(provider)
                .build();
        final ViewComposer composer = new ViewComposer(config, Cluster.address(0));
        final TableSnapshot table = table(MemberList.NONE, 2, new Random(1));
        final Declaration declaration =
                Declaration.first(config).withNodes(Cluster.declaration(0, 1, 2), Cluster.id(0), SINCE);
        final ClusterView view = composer.compose(table, declaration);

        assertEquals(view.quorum(), composer.quorumCounts(table, declaration, () -> view));
        assertEquals(view.quorum().inQuorum(), composer.inQuorum(table, declaration, () -> view));
        assertEquals(List.of(), provider.counted);
    }

    /** Declares some of the nodes, and sets the status of a few. Either may include this node and one that is unknown. */
    private static Declaration declaration(
            final NodeConfig config, final TableSnapshot table, final int peers, final Random random) {
        final Map<NodeId, NodeUpdate> nodes = new HashMap<>();
        Opinions opinions = Opinions.NONE;
        for (int n = 0; n <= peers + 1; n++) {
            final NodeId id = Cluster.id(n);
            if (random.nextInt(4) > 0) {
                nodes.put(id, new NodeUpdate(Optional.empty(), random.nextInt(4) > 0, ""));
            }
            if (random.nextInt(6) == 0) {
                final NodeStatus status = anyOf(NodeStatus.values(), random);
                opinions = n == 0
                        ? opinions.withSelf(Optional.of(status))
                        : opinions.with(id, status, table.members().find(id));
            }
        }
        return Declaration.first(config).withNodes(nodes, Cluster.id(0), SINCE).withOpinions(opinions);
    }

    private static void changeMembers(final Parts parts, final int peers, final Random random) {
        final int peer = 1 + random.nextInt(peers);
        final long counter = Cluster.FIRST_COUNTER + random.nextInt(3);
        switch (random.nextInt(8)) {
            case 0 -> new FailedMemberExpiry(parts.table, 0).run(0);
            case 1, 2 -> parts.kill(peer, Cluster.inc(counter, random.nextInt(4)), 0);
            default -> {
                final MemberState state =
                        random.nextBoolean() ? MemberState.ALIVE : anyOf(MemberState.values(), random);
                parts.membership.apply(Cluster.claim(state, peer, Cluster.inc(counter, random.nextInt(4))), true, 0);
            }
        }
    }

    private static TableSnapshot table(final MemberList members, final int peers, final Random random) {
        final Set<NodeId> suspected = new HashSet<>();
        final Map<NodeId, Instant> reportingDown = new HashMap<>();
        for (int peer = 1; peer <= peers; peer++) {
            if (random.nextInt(4) == 0) {
                suspected.add(Cluster.id(peer));
            }
            if (random.nextInt(4) == 0) {
                reportingDown.put(Cluster.id(peer), SINCE);
            }
        }
        return new TableSnapshot(
                1,
                1,
                anyOf(NodeStatus.values(), random),
                Cluster.inc(Cluster.FIRST_COUNTER, 0),
                members,
                Collections.nCopies(random.nextInt(3), Cluster.id(999)),
                suspected,
                random.nextInt(8) == 0 ? Optional.of(SINCE) : Optional.empty(),
                reportingDown,
                new TableSnapshot.Dates(SINCE, SINCE, Map.of()));
    }

    private static <T> T anyOf(final T[] values, final Random random) {
        return values[random.nextInt(values.length)];
    }
}

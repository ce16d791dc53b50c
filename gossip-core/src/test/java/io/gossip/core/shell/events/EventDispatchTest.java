package io.gossip.core.shell.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.ClusterView;
import io.gossip.GossipEvent;
import io.gossip.MembershipMode;
import io.gossip.QuorumStatus;
import io.gossip.core.callback.ListenerScheduler;
import io.gossip.core.counters.NodeCounters;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Tripwire;
import io.gossip.core.node.NodeMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A duty cycle compares the snapshots of the subscriptions with the view only if one of the two has changed. */
class EventDispatchTest {
    private final NodeMemory memory = NodeMemory.create(
            Cluster.config(0)
                    .membershipMode(MembershipMode.OPEN)
                    .expectedMembers(3)
                    .build(),
            1,
            Cluster.address(0),
            new Random(1),
            () -> 1);
    private final EventDispatch dispatch = new EventDispatch(memory, new ListenerScheduler(new NodeCounters()), 16);
    private final List<GossipEvent> events = new ArrayList<>();
    private final ClusterView withoutQuorum = memory.view();
    private final ClusterView withQuorum = new ClusterView(
            1,
            withoutQuorum.self(),
            withoutQuorum.selfStatus(),
            withoutQuorum.members(),
            new QuorumStatus(true, 1, 1, 1, Map.of()));

    private void cycle(final boolean hasChanged, final ClusterView view, final boolean verdict) {
        dispatch.onReported(false, hasChanged);
        dispatch.checkSnapshots(() -> view, verdict);
    }

    private void subscribe() {
        dispatch.subscribe(events::add, Set.of());
        events.clear();
    }

    private void assertQuorumCorrected() {
        assertEquals(List.of(new GossipEvent.QuorumChanged(withQuorum.self(), withQuorum.quorum())), events);
    }

    @Test
    void shouldVisitNoSubscriptionInAnIdleCycle() throws ReflectiveOperationException {
        subscribe();
        cycle(false, withoutQuorum, false);
        // The check of this one cannot complete, because the verdict differs from the view.
        subscribe();
        cycle(false, withQuorum, false);
        Tripwire.assertUnvisited(() -> cycle(false, withQuorum, false), Tripwire.field(dispatch, "queues"));
    }

    @Test
    void shouldCheckANewSnapshotInAnIdleCycle() {
        cycle(true, withQuorum, true);
        subscribe();
        cycle(false, withQuorum, true);
        assertQuorumCorrected();
    }

    @Test
    void shouldCheckAgainWhenTheVerdictFollowsTheView() {
        subscribe();
        cycle(true, withQuorum, false);
        cycle(false, withQuorum, true);
        assertQuorumCorrected();
    }

    @Test
    void shouldCheckAgainWhenTheViewFollowsTheVerdict() {
        subscribe();
        cycle(false, withoutQuorum, true);
        cycle(true, withQuorum, true);
        assertQuorumCorrected();
    }

    @Test
    void shouldCheckAgainAfterAFailure() {
        subscribe();
        assertThrows(
                OutOfMemoryError.class,
                () -> dispatch.checkSnapshots(
                        () -> {
                            throw new OutOfMemoryError("simulated");
                        },
                        true));
        cycle(false, withQuorum, true);
        assertQuorumCorrected();
    }
}

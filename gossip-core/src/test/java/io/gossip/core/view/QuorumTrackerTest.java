package io.gossip.core.view;

import static io.gossip.core.fixture.Cluster.MS;
import static io.gossip.core.view.TrackedQuorum.TIMEOUT_NS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeStatus;
import io.gossip.StateEvent;
import io.gossip.core.task.TimedTask;
import java.util.List;
import org.junit.jupiter.api.Test;

class QuorumTrackerTest {
    private final TrackedQuorum quorum = new TrackedQuorum();
    private final QuorumTracker tracker = quorum.tracker;

    private void up(final long nowNs) {
        quorum.apply(StateEvent.UPDATE_CLUSTER_SIZE, true, nowNs);
    }

    private void lose(final long nowNs) {
        quorum.apply(StateEvent.NODE_LEAVE, false, nowNs);
    }

    @Test
    void shouldBeginOutOfQuorumWithoutATimer() {
        assertEquals(NodeStatus.NOT_IN_QUORUM, tracker.get());
        assertEquals(TimedTask.NEVER, tracker.deadlineNs());
    }

    @Test
    void shouldGiveUpWhenTheQuorumStaysLost() {
        up(0);
        lose(10 * MS);
        assertEquals(10 * MS + TIMEOUT_NS, tracker.deadlineNs());
        tracker.run(70 * MS);
        assertEquals(NodeStatus.NOT_IN_QUORUM, tracker.get());
        assertEquals(TimedTask.NEVER, tracker.deadlineNs());
        assertEquals(
                List.of("NOT_IN_QUORUM->UP", "UP->SUSPECT_NOT_IN_QUORUM", "SUSPECT_NOT_IN_QUORUM->NOT_IN_QUORUM"),
                quorum.changes);
    }

    @Test
    void shouldNotRestartTheTimerWhenMoreIsLost() {
        up(0);
        lose(10 * MS);
        lose(30 * MS);
        quorum.apply(StateEvent.UPDATE_CLUSTER_SIZE, false, 40 * MS);
        assertEquals(10 * MS + TIMEOUT_NS, tracker.deadlineNs());
    }

    @Test
    void shouldCountFromTheLastLossWhenItWasRegainedInBetween() {
        up(0);
        lose(10 * MS);
        quorum.apply(StateEvent.NODE_ALIVE, true, 20 * MS);
        assertEquals(NodeStatus.UP, tracker.get());
        lose(50 * MS);
        assertEquals(50 * MS + TIMEOUT_NS, tracker.deadlineNs());
        tracker.run(110 * MS);
        assertEquals(NodeStatus.NOT_IN_QUORUM, tracker.get());
    }

    @Test
    void shouldChangeNothingWhenTheTimerFiresInUp() {
        up(0);
        lose(10 * MS);
        quorum.apply(StateEvent.NODE_ALIVE, true, 20 * MS);
        quorum.changes.clear();
        quorum.holds = false;
        tracker.run(70 * MS);
        assertEquals(NodeStatus.UP, tracker.get());
        assertEquals(List.of(), quorum.changes);
        assertEquals(TimedTask.NEVER, tracker.deadlineNs());
    }

    @Test
    void shouldComeUpWhenTheQuorumHoldsAtTheTimeout() {
        up(0);
        lose(10 * MS);
        quorum.holds = true;
        tracker.run(70 * MS);
        assertEquals(NodeStatus.UP, tracker.get());
    }

    @Test
    void shouldStayDownWhenTheTimerFiresAfterLeaving() {
        up(0);
        lose(10 * MS);
        quorum.apply(StateEvent.SELF_LEAVE, false, 20 * MS);
        quorum.holds = true;
        tracker.run(70 * MS);
        assertEquals(NodeStatus.DOWN, tracker.get());
        up(80 * MS);
        assertEquals(NodeStatus.DOWN, tracker.get());
    }

    @Test
    void shouldLoseTheQuorumWhenOfflineWhateverTheProviderSays() {
        quorum.holds = true;
        tracker.update(0);
        assertEquals(NodeStatus.UP, tracker.get());
        tracker.goOffline();
        tracker.update(10 * MS);
        assertEquals(NodeStatus.SUSPECT_NOT_IN_QUORUM, tracker.get());
        tracker.run(70 * MS);
        assertEquals(NodeStatus.NOT_IN_QUORUM, tracker.get());
    }
}

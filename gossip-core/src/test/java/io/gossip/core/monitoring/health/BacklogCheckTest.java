package io.gossip.core.monitoring.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.counters.NodeCounters;
import io.gossip.core.finding.Findings;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Parts;
import io.gossip.core.flow.SendLimits;
import io.gossip.core.flow.TrafficClass;
import io.gossip.core.send.Outbox;
import io.gossip.core.wire.PacketRoom;
import io.gossip.spi.Lane;
import java.util.List;
import org.junit.jupiter.api.Test;

class BacklogCheckTest {
    private static final long TICK_NS = 200 * Cluster.MS;

    private final Parts parts = new Parts().withMembers(1);
    private final NodeCounters counters = new NodeCounters();
    private final Findings findings = new Findings();
    private Outbox outbox;
    private BacklogCheck backlog;
    private long nowNs;

    private static final class NoTransfers implements BacklogCheck.Transfers {
        @Override
        public void beginWindow() {}

        @Override
        public boolean areWaiting() {
            return false;
        }

        @Override
        public boolean hasBacklogGrown() {
            return false;
        }
    }

    private void begin(final long most, final boolean mayGrow) {
        outbox = new Outbox(
                1,
                2,
                1_000,
                PacketRoom.own(),
                new SendLimits(1_000, most, true, TICK_NS),
                () -> mayGrow,
                parts.transport,
                counters);
        backlog = new BacklogCheck(outbox, new NoTransfers(), findings, nowNs);
    }

    /** {@return what is found after ten seconds} */
    private List<String> after(final boolean isBusy) {
        for (int tick = 0; tick < 50; tick++) {
            nowNs += TICK_NS;
            outbox.at(nowNs);
            while (isBusy && outbox.flow().allows(TrafficClass.GOSSIP)) {
                outbox.packet().tryNack(1);
                outbox.send(Lane.BEST_EFFORT, Cluster.address(1));
            }
            counters.onLatePublish(70 * Cluster.MS);
            backlog.look(nowNs);
        }
        return findings.shown().stream()
                .map(finding -> finding.fact() + "; " + finding.remedy())
                .toList();
    }

    @Test
    void shouldNameTheCeilingUntilNothingWaitsAnyMore() {
        begin(2_000, true);
        assertEquals(
                List.of(
                        "the write rate exceeds what maxByteBudget=2000 lets this node send, and the values of peers arrive 70 ms late on average;"
                                + " write less, or set byteBudget and maxByteBudget to 8000 on all nodes, if the network has the capacity"),
                after(true));
        assertEquals(List.of(), after(false));
    }

    @Test
    void shouldNameOlderMembersThatHoldTheRateDown() {
        begin(2_000, false);
        assertEquals(
                List.of(
                        "the write rate exceeds what byteBudget=1000 lets this node send while members of an older release are present,"
                                + " and the values of peers arrive 70 ms late on average;"
                                + " upgrade them, write less, or set byteBudget and maxByteBudget to 4000 on all nodes, if the network has the capacity"),
                after(true));
    }
}

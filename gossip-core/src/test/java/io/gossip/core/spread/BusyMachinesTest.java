package io.gossip.core.spread;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.Heard;
import io.gossip.core.fixture.Packets;
import io.gossip.core.fixture.Parts;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.flow.SendLimits;
import io.gossip.core.membership.LinkTracker;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Many write at once, and the processors do not keep up: all answers are late, though no link is full. */
class BusyMachinesTest extends BroadcastFixture {
    private static final long SECOND_NS = 1_000 * Cluster.MS;
    private static final long LATE_NS = 80 * Cluster.MS;

    /** Member 1 is known to be near, and is answered first. Of member 2 nothing is known. */
    private LinkTracker beginWithOneNear() {
        begin(2, Parts.PLENTY);
        parts.member(1).link().onAnswered(Cluster.MS, NOW_NS);
        return parts.member(2).link();
    }

    private void answer(final List<Sent> sent, final int member, final long nowNs) {
        sent.stream()
                .filter(packet -> packet.destination().equals(Cluster.address(member)))
                .forEach(packet -> take(packet, nowNs));
    }

    @ParameterizedTest(name = "a near one answers in {0} ms")
    @CsvSource({"1, true", "80, false"})
    void shouldTakeALateMemberForFarOnlyWhileNearOnesAreQuick(final long nearMs, final boolean isFar) {
        final LinkTracker late = beginWithOneNear();
        for (long nowNs = 0; nowNs < 5 * SECOND_NS; nowNs += SECOND_NS) {
            final List<Sent> sent = write("v" + nowNs, nowNs);
            answer(sent, 1, nowNs + nearMs * Cluster.MS);
            answer(sent, 2, nowNs + LATE_NS);
        }
        assertEquals(isFar, late.isFar());
    }

    @ParameterizedTest(name = "a near one answers in {0} ms")
    @CsvSource({"1, true", "80, false"})
    void shouldTakeDelayForAFullLinkOnlyWhileNearOnesAreQuick(final long nearMs, final boolean isFull) {
        final LinkTracker far = beginWithOneNear();
        for (int i = 1; i <= 3; i++) {
            far.onAnswered(LATE_NS, i * SECOND_NS);
        }
        for (long nowNs = 4 * SECOND_NS; nowNs < 8 * SECOND_NS; nowNs += SECOND_NS) {
            final List<Sent> sent = write("v" + nowNs, nowNs);
            answer(sent, 1, nowNs + nearMs * Cluster.MS);
            answer(sent, 2, nowNs + SECOND_NS / 2);
        }
        assertEquals(isFull, parts.outbox.flow().peers().isThrottled(far, 8 * SECOND_NS));
    }

    /** The budget has room for five full packets, and for all these shares. */
    @Test
    void shouldLetShortWritesShareAPacketWithASmallBudget() {
        begin(1, new SendLimits(64_000, 200 * Cluster.MS));
        parts.store.self().put(KEY, "v");
        for (int life = 0; life < 10; life++) {
            broadcaster.forward(parts.identity.hash(), life, 1, false, 0, -1, 0, NOW_NS);
        }
        broadcaster.run(NOW_NS);
        final List<Sent> sent = parts.transport.take();
        assertEquals(10, Packets.all(sent, Heard.Share.class).size());
        assertEquals(1, sent.size());
    }
}

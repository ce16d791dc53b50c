package io.gossip.core.send;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeConfig;
import io.gossip.core.counters.NodeCounters;
import io.gossip.core.fixture.Cluster;
import io.gossip.core.fixture.RecordingTransport;
import io.gossip.core.flow.SendLimits;
import io.gossip.core.flow.TrafficClass;
import io.gossip.core.wire.PacketEncoder;
import io.gossip.core.wire.PacketRoom;
import io.gossip.spi.Lane;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** The rate of packets has grown to {@code maxByteBudget}. Answers to unknown nodes and the reliable lane get nothing of that. */
class GrownRateTest {
    private static final long BYTE_BUDGET = 8_000;
    private static final SendLimits BUDGETS = new SendLimits(BYTE_BUDGET, 8 * BYTE_BUDGET, true, 200 * Cluster.MS);
    private static final int TICKS_IN_A_SECOND = 5;
    /** No message here is longer, so no budget is overdrawn by more. */
    private static final int MAX_LENGTH = 200;

    private final RecordingTransport transport = new RecordingTransport(Cluster.address(0));
    private final Outbox outbox = new Outbox(
            Cluster.HASH.clusterHash(),
            Cluster.hash(0),
            MAX_LENGTH,
            PacketRoom.own(),
            BUDGETS,
            () -> true,
            transport,
            new NodeCounters());
    private long nowNs;

    private void tickWhileSomethingWaits() {
        outbox.flow().onBlocked();
        nowNs += BUDGETS.tickNs();
        outbox.at(nowNs);
    }

    private static void fill(final PacketEncoder packet) {
        for (int i = 0; i < 5; i++) {
            packet.tryNack(i);
        }
    }

    /** @return the bytes that leave until no more are allowed */
    private long drain(final BooleanSupplier isAllowed, final Runnable send) {
        while (isAllowed.getAsBoolean()) {
            send.run();
        }
        return transport.take().stream().mapToLong(sent -> sent.bytes().length).sum();
    }

    private void assertBytesASecond(final long expected, final BooleanSupplier isAllowed, final Runnable send) {
        for (int i = 0; i < 4 * TICKS_IN_A_SECOND; i++) {
            tickWhileSomethingWaits();
        }
        assertEquals(BUDGETS.maxBytesPerSecond(), outbox.flow().rate());
        assertEquals((double) expected, (double) drain(isAllowed, send), MAX_LENGTH, "saved up");
        long bytes = 0;
        for (int i = 0; i < TICKS_IN_A_SECOND; i++) {
            tickWhileSomethingWaits();
            bytes += drain(isAllowed, send);
        }
        assertEquals(BUDGETS.maxBytesPerSecond(), outbox.flow().rate());
        assertEquals((double) expected, (double) bytes, MAX_LENGTH, "in the next second");
    }

    @Test
    void shouldAnswerUnknownNodesByByteBudgetWhenTheRateHasGrown() {
        assertBytesASecond(BYTE_BUDGET / 4, () -> outbox.flow().allows(TrafficClass.UNKNOWN_PEER), () -> {
            fill(outbox.packet());
            outbox.sendToStranger(Cluster.address(1));
        });
    }

    @Test
    void shouldSendOnTheReliableLaneByByteBudgetWhenTheRateHasGrown() {
        assertBytesASecond(
                BYTE_BUDGET * NodeConfig.RELIABLE_SHARE, () -> outbox.flow().allows(TrafficClass.RELIABLE), () -> {
                    fill(outbox.bulk());
                    outbox.send(Lane.RELIABLE, Cluster.address(1));
                });
    }
}

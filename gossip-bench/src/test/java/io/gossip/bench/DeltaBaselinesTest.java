package io.gossip.bench;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bench.baseline.PlainCopy;
import io.gossip.bench.workload.DeltaCutter;
import io.gossip.bench.workload.PacketQueue;
import java.lang.reflect.Field;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openjdk.jmh.annotations.Param;

class DeltaBaselinesTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 128, 5_000, 10_000})
    @Tag("long")
    void shouldCopyAsManyBytesAsTheEncoderWrites(final int owners) {
        final DeltaBenchmark.Filled filled = new DeltaBenchmark.Filled();
        filled.owners = owners;
        filled.setUp();
        final DeltaBenchmark.Bytes bytes = new DeltaBenchmark.Bytes();
        bytes.owners = owners;
        bytes.setUp();
        final DeltaBenchmark benchmark = new DeltaBenchmark();
        final long excess = benchmark.copy(bytes) - benchmark.cutEightKeys(filled);
        assertTrue(excess >= 0 && excess < PacketQueue.PACKET_LENGTH, () -> "excess=" + excess);
    }

    @Test
    void shouldChecksumThePacketsThatTheEncoderWrites() {
        final RecordDeltaBenchmark.Sender sender = new RecordDeltaBenchmark.Sender();
        sender.record = "8";
        sender.writers = 4;
        sender.writeLength = 64;
        sender.entries = 1;
        sender.setUp();
        final PacketQueue packets =
                new PacketQueue(sender.packets.localAddress(), sender.packets.capacity(), RecordDeltaBenchmark.DELTAS);
        sender.cutWith(new DeltaCutter(sender.replica, packets));
        final RecordDeltaBenchmark benchmark = new RecordDeltaBenchmark();
        assertEquals(benchmark.cut(sender), packets.totalLength());
        assertTrue(packets.count() < RecordDeltaBenchmark.DELTAS / 2);
        assertEquals(new PlainCopy(packets).checksum(), benchmark.checksumCut(sender));
    }

    @Test
    void shouldMergeIntoARecordOf16MegabytesWithTheOtherParametersAtTheirDefaults() throws IllegalAccessException {
        final RecordDeltaBenchmark.Receiver receiver = new RecordDeltaBenchmark.Receiver();
        for (final Field field : RecordDeltaBenchmark.Writers.class.getFields()) {
            final String first = field.getAnnotation(Param.class).value()[0];
            field.set(receiver, field.getName().equals("record") ? "16MB" : Integer.valueOf(first));
        }
        receiver.setUp();
        receiver.next();

        new RecordDeltaBenchmark().merge(receiver);

        assertDoesNotThrow(receiver::check);
    }
}

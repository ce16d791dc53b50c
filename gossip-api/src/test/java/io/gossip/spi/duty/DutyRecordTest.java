package io.gossip.spi.duty;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.InvalidValueException;
import io.gossip.NodeId;
import io.gossip.spi.NioBuffer;
import io.gossip.spi.duty.DutyRecord.Held;
import io.gossip.spi.duty.DutyRecord.Rest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DutyRecordTest {
    private static final NodeId A = NodeId.of("a");
    private static final NodeId B = NodeId.of("b");

    private static DutyRecord read(final String text) {
        return DutyRecord.read(A, text.getBytes(StandardCharsets.UTF_8));
    }

    private static Map<DutyPart, Held> held(final long sinceMs, final String duty, final int... parts) {
        final Map<DutyPart, Held> held = new TreeMap<>();
        for (final int part : parts) {
            held.put(new DutyPart(duty, part), new Held(7, sinceMs));
        }
        return held;
    }

    @Test
    void shouldReadWhatItWritesAndPassOverWhatALaterReleaseAdds() {
        final DutyRecord record = new DutyRecord(
                Map.of("all orders", 64, "report", 1),
                Set.of(new DutyPart("all orders", 4), new DutyPart("all orders", 5)),
                held(5, "all orders", 0, 1, 2, 7),
                Map.of(new DutyPart("nightly", 0), new Rest(9, 1_234_567, 3_600_000)),
                99,
                3_000);
        final NioBuffer buffer = NioBuffer.allocate(DutyRecord.KEY.codec().encodedLength(record));
        DutyRecord.KEY.codec().encode(record, buffer, 0);
        final String text = buffer.getStringWithoutLengthUtf8(0, buffer.capacity());
        assertEquals("""
                offer 64 all orders
                offer 1 report
                away 4-5 all orders
                hold:7:5 0-2,7 all orders
                rest:9:qglj:3600000 0 nightly
                bound 99
                time 3000
                """, text);
        assertEquals(record, read("weight 3 orders\n" + text));
    }

    @Test
    void shouldSayInOneLineWhatIsTheSameOfManyDuties() {
        final Map<DutyPart, Held> held = held(5, "mail", 0);
        held.putAll(held(5, "report", 0));
        final DutyRecord record = new DutyRecord(Map.of("mail", 1, "report", 1), Set.of(), held, Map.of(), 0, 0);
        final byte[] text = "offer 1 mail\treport\nhold:7:5 0 mail\treport\n".getBytes(StandardCharsets.UTF_8);
        assertEquals(text.length, DutyRecord.KEY.codec().encodedLength(record));
        assertEquals(record, DutyRecord.read(A, text));
    }

    @Test
    void shouldLeaveOutLocksFirstThenRestsAndNeverABound() {
        final Map<DutyPart, Held> held = held(5, "orders", 0, 1);
        held.putAll(held(6, "lock", 0));
        final Map<DutyPart, Rest> rests = Map.of(new DutyPart("nightly", 0), new Rest(9, 1, 1));
        DutyRecord record = new DutyRecord(Map.of("orders", 2), Set.of(), held, rests, 99, 3_000).halved();
        assertEquals(new DutyRecord(Map.of("orders", 2), Set.of(), held(5, "orders", 0, 1), rests, 99, 3_000), record);
        record = record.halved();
        assertEquals(
                new DutyRecord(Map.of("orders", 2), Set.of(), held(5, "orders", 0, 1), Map.of(), 99, 3_000), record);
        record = record.halved().halved();
        assertEquals(new DutyRecord(Map.of("orders", 2), Set.of(), Map.of(), Map.of(), 99, 3_000), record);
        assertEquals(record, record.halved());
    }

    /** Each would be millions of parts, were it believed. */
    @ParameterizedTest
    @ValueSource(strings = {"offer 10000 d", "hold:1:1 0-9999 d", "away 0-9999 d", "rest:1:1:1 0-9999 d"})
    void shouldTakeAMemberThatSaysTooMuchForOneThatSaysNothing(final String line) {
        final StringBuilder text = new StringBuilder();
        for (int i = 0; i < 5_000; i++) {
            text.append(line).append(i).append('\n');
        }
        assertSame(DutyRecord.NONE, read(text.toString()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "offer ",
                "offer x d",
                "offer 0 d",
                "hold:1 0 d",
                "hold:1:1 9-20000 d",
                "bound x",
                "time x",
                "rest:1:1:1"
            })
    void shouldTakeNonsenseForNothing(final String text) {
        assertSame(DutyRecord.NONE, read(text));
    }

    @Test
    void shouldShowEachDutyInAsFewLinesAsSayWhoHasIt() {
        final Map<NodeId, DutyRecord> up = Map.of(
                A,
                        new DutyRecord(
                                Map.of("orders", 6, "report", 1), Set.of(), held(5, "orders", 0, 1, 3), Map.of(), 0, 0),
                B, new DutyRecord(Map.of("orders", 6), Set.of(), held(6, "orders", 2), Map.of(), 0, 0));
        final List<DutyTable.Share> shares = DutyTable.shares(up);
        assertEquals(
                List.of("orders 0-1,3 a", "orders 2 b", "orders 4-5 nobody", "report  nobody"),
                shares.stream()
                        .map(share -> share.duty()
                                + ' '
                                + share.partsText()
                                + ' '
                                + share.holder().map(NodeId::value).orElse("nobody"))
                        .toList());
        assertEquals(5, shares.get(0).sinceMs());
        assertEquals(Optional.of(B), shares.get(1).holder());
    }

    @Test
    void shouldRefuseNamesThatNobodyCouldRead() {
        assertThrows(InvalidValueException.class, () -> new DutyPart("a\nb", 0));
        assertThrows(InvalidValueException.class, () -> new DutyPart("", 0));
        assertThrows(InvalidValueException.class, () -> new DutyPart("a", 10_000));
    }
}

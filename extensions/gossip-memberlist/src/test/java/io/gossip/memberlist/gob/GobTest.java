package io.gossip.memberlist.gob;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.memberlist.Vector;
import io.gossip.memberlist.wire.Bytes;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What nodes of the Go library have sent. */
class GobTest {
    private static final Bytes META = Vector.named("go-meta").bytes();
    private static final Bytes STATE = Vector.named("go-state").bytes();

    @Test
    void shouldReadAndWriteWhatANodeTellsOfItself() {
        final GoMeta meta = GoMeta.decodeOrNull(META);
        assertEquals(new GoMeta("test-cluster", "v2", "n2", 0, meta.lastUpdate()), meta);
        assertEquals(META, meta.encode());
    }

    /** The order of a map is random in Go, so that only its length is the same. */
    @Test
    void shouldReadAndWriteTheStateOfNodes() {
        final List<GoRecord> records = GoRecord.decode(STATE);
        assertEquals(1, records.size());
        final GoRecord node = records.get(0);
        assertEquals(Map.of("greeting", "hello of n2", "count", 42L), node.values());
        assertEquals("n2", node.id());
        assertEquals(4, node.status());
        assertEquals(7, node.generation());
        final Bytes again = GoRecord.encode(records);
        final int values = STATE.toString().indexOf(Bytes.ofText("greeting").toString()) - 2;
        assertEquals(STATE.toString().substring(0, values), again.toString().substring(0, values));
        assertEquals(STATE.length(), again.length());
        assertEquals(records, GoRecord.decode(again));
    }

    @Test
    void shouldGiveBackValuesOfAllTypesThatItWrites() {
        final Map<String, Object> values = Map.of(
                "text",
                "äöü",
                "empty",
                "",
                "small",
                -1L,
                "large",
                Long.MIN_VALUE,
                "yes",
                true,
                "no",
                false,
                "bytes",
                Bytes.of(new byte[300]));
        final GoRecord record = new GoRecord(
                "n1", -1, Instant.parse("2026-01-02T03:04:05.678Z"), 1, new TreeMap<>(values), true, "zone", "h:1");
        assertEquals(List.of(record), GoRecord.decode(GoRecord.encode(List.of(record))));
    }
}

package io.gossip.spi.duty;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipStore;
import io.gossip.InvalidValueException;
import io.gossip.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class NullArgumentsTest {
    private static final DutyPart PART = new DutyPart("orders", 0);

    @Test
    void shouldNameTheNullArgumentOfARecord() {
        assertRefuses("duty", () -> new DutyPart(null, 0));
        assertRefuses("offers", () -> new DutyRecord(null, Set.of(), Map.of(), Map.of(), 0, 0));
        assertRefuses("away", () -> new DutyRecord(Map.of(), null, Map.of(), Map.of(), 0, 0));
        assertRefuses("held", () -> new DutyRecord(Map.of(), Set.of(), null, Map.of(), 0, 0));
        assertRefuses("rests", () -> new DutyRecord(Map.of(), Set.of(), Map.of(), null, 0, 0));
        assertRefuses("member", () -> DutyRecord.read(null, new byte[0]));
        assertRefuses("value", () -> DutyRecord.read(NodeId.of("a"), null));
    }

    @Test
    void shouldNameTheNullArgumentOfTheTable() {
        assertRefuses("duty", () -> new DutyTable.Share(null, List.of(), 1, Optional.empty(), 0));
        assertRefuses("parts", () -> new DutyTable.Share("orders", null, 1, Optional.empty(), 0));
        assertRefuses("holder", () -> new DutyTable.Share("orders", List.of(), 1, null, 0));
        assertRefuses("store", () -> DutyTable.up(null));
        assertRefuses("up", () -> DutyTable.of(null));
        assertRefuses("up", () -> DutyTable.shares(null));
        assertRefuses("store", () -> DutyTable.holder((GossipStore) null, PART));
        assertRefuses("up", () -> DutyTable.holder((Map<NodeId, DutyRecord>) null, PART));
        assertRefuses("part", () -> DutyTable.holder(Map.of(), null));
    }

    @Test
    void shouldNameTheNullArgumentOfTheLineCodec() {
        assertRefuses("labels", () -> PartLines.write(null));
        assertRefuses("line", () -> PartLines.read(null, new HashMap<>()));
        assertRefuses("labels", () -> PartLines.read("away 0 orders", null));
    }

    private static void assertRefuses(final String argument, final Executable call) {
        final String message = assertThrows(InvalidValueException.class, call).getMessage();
        assertTrue(message.contains(argument + "=null"), message);
    }
}

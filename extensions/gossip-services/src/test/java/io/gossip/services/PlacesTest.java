package io.gossip.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Gossiper;
import io.gossip.InvalidValueException;
import io.gossip.NodeId;
import io.gossip.StoreKey;
import io.gossip.spi.service.PlaceRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PlacesTest {
    private static final NodeId A = NodeId.of("a");

    static List<String> names() {
        return Boolean.getBoolean("long") ? List.of("shop-", "10.0.0.", "pod-7d4b9c6f5-x") : List.of("shop-");
    }

    @ParameterizedTest
    @MethodSource("names")
    @Tag("long")
    void shouldGiveEqualSharesToFiftyMembers(final String name) {
        final Map<NodeId, PlaceRecord> members = new HashMap<>();
        for (int i = 0; i < 50; i++) {
            members.put(NodeId.of(name + i), new PlaceRecord(PlaceRecord.USUAL_WEIGHT, "", ""));
        }
        final RendezvousTable table = new RendezvousTable(members, 1);
        final Map<NodeId, Integer> counts = new HashMap<>();
        for (int slot = 0; slot < RendezvousTable.SLOTS; slot++) {
            counts.merge(table.ownersOfSlot(slot).get(0), 1, Integer::sum);
        }
        final double due = RendezvousTable.SLOTS / 50.0;
        counts.forEach((node, count) -> assertEquals(1, count / due, 0.1, node::toString));
        assertEquals(50, counts.size());
    }

    /** Members of another machine, JVM or release must find the same: these are never to change. */
    @Test
    void shouldFindWhatItHasAlwaysFound() {
        final Map<NodeId, PlaceRecord> members = new HashMap<>();
        for (int i = 0; i < 7; i++) {
            members.put(NodeId.of("n" + i), new PlaceRecord(1_000 + 500 * (i % 3), "zone-" + i % 2, ""));
        }
        final RendezvousTable table = new RendezvousTable(members, 2);
        final StringBuilder found = new StringBuilder();
        for (final String key : List.of("", "a", "account 7", "Überweisung", "x".repeat(1_000))) {
            found.append(table.owners(key.hashCode())).append(' ');
        }
        found.append(table.owners(-1)).append(' ').append(table.owners(Long.MAX_VALUE));
        assertEquals("[n1, n2] [n5, n2] [n4, n5] [n1, n2] [n4, n5] [n0, n5] [n5, n2]", found.toString());
    }

    @Test
    void shouldBeWhereItHasJoined() {
        try (Gossiper node = Gossiper.node("a").build();
                Places places = Places.of(node, "accounts", 2)) {
            assertEquals(List.of(), places.members("x"));
            assertEquals(Map.of(), places.shares());
            places.join();
            assertEquals(List.of(A), places.members("x"));
            assertEquals(List.of(A), places.members(7));
            assertEquals(Map.of(A, 1.0), places.shares());
            places.leave();
            assertEquals(List.of(), places.members("x"));
        }
    }

    /** As docs/services.md has it. */
    @Test
    void shouldSayWhoHasAKey() {
        try (Gossiper node = Gossiper.node("a").build()) {
            final Places places = Places.of(node, "accounts", 2); // each key has two owners
            places.join(1, "eu-1"); // this member's weight and zone
            assertEquals(List.of(A), places.members("account 7"));
            places.close();
        }
    }

    @Test
    void shouldForgetWhatAnEarlierProcessHasSaid() {
        try (Gossiper node = Gossiper.node("a").build()) {
            node.updateSelf(StoreKey.utf8("gossip.place:accounts"), "1000 by=before");
            try (Places places = Places.of(node, "accounts", 1)) {
                assertEquals(List.of(), places.members("x"));
                places.join(2.5, "eu-1");
                try (Places others = Places.of(node, "accounts", 1)) {
                    assertEquals(List.of(A), others.members("x"));
                }
                assertEquals(List.of(A), places.members("x"), "who only looked has not left for others");
            }
        }
    }

    @Test
    void shouldRefuseWhatIsNoPlace() {
        try (Gossiper node = Gossiper.node("a").build();
                Places places = Places.of(node, "accounts", 1)) {
            assertThrows(InvalidValueException.class, () -> Places.of(node, "a b", 1));
            assertThrows(InvalidValueException.class, () -> Places.of(node, "", 1));
            assertThrows(InvalidValueException.class, () -> Places.of(node, "a", 0));
            assertThrows(InvalidValueException.class, () -> places.join(0, ""));
            assertThrows(InvalidValueException.class, () -> places.join(Double.NaN, ""));
            assertThrows(InvalidValueException.class, () -> places.join(1_001, ""));
            assertThrows(InvalidValueException.class, () -> places.join(1, "a\nb"));
            assertThrows(InvalidValueException.class, () -> places.members(null));
            assertTrue(places.shares().isEmpty());
        }
    }
}

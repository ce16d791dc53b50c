package io.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** A node can look on only where members are declared, and is none of them. */
class OnlookerSettingsTest {
    private static GossiperBuilder outside(final String onlooker) {
        return Gossiper.builder()
                .configured(
                        Map.of(
                                "GOSSIP_NODE_ID", "gateway",
                                "GOSSIP_MEMBERS", "shop-[0-2]",
                                "GOSSIP_ONLOOKER", onlooker),
                        Map.of());
    }

    private static void assertRefused(final GossiperBuilder builder, final String... parts) {
        final String words = assertThrows(InvalidValueException.class, builder::configuration)
                .getMessage();
        for (final String part : parts) {
            assertTrue(words.contains(part), words);
        }
    }

    @Test
    void shouldLookOnWhereTheOthersAreNamed() {
        final GossiperBuilder builder = outside("true");
        assertEquals(MembershipMode.MANAGED, builder.configuration().node().membershipMode());
        assertTrue(builder.operations().isOnlooker());
        assertEquals(3, builder.operations().members().size());
        assertRefused(outside("false"), "not among the members", "onlooker()", "nodeId=gateway");
        final String words =
                assertThrows(InvalidValueException.class, () -> outside("yes")).getMessage();
        assertTrue(words.contains("must be true or false") && words.contains("gossip.onlooker='yes'"), words);
    }

    @Test
    void shouldBeRefusedAmongTheMembersAndTheVoters() {
        assertRefused(
                Gossiper.builder().nodeId("shop-1").members("shop-[0-2]").onlooker(),
                "an onlooker cannot be a member",
                "nodeId=shop-1 members=[shop-0, shop-1, shop-2]");
        assertRefused(
                Gossiper.builder()
                        .nodeId("gateway")
                        .members("shop-[0-2]")
                        .voters("shop-0", "shop-1", "gateway")
                        .onlooker(),
                "cannot be a voter",
                "nodeId=gateway");
    }

    @Test
    void shouldBeRefusedInOpenMembershipWithTheReason() {
        final String[] reason = {
            "older nodes would count it", "both sides of a partition could have a quorum", "GOSSIP_MEMBERS", "OPEN"
        };
        assertRefused(
                Gossiper.builder().configured(Map.of("GOSSIP_NODE_ID", "gateway", "GOSSIP_ONLOOKER", "true"), Map.of()),
                reason);
        assertRefused(
                Gossiper.builder()
                        .nodeId("gateway")
                        .membershipMode(MembershipMode.OPEN)
                        .onlooker(),
                reason);
        assertFalse(Gossiper.builder().nodeId("gateway").operations().isOnlooker());
    }
}

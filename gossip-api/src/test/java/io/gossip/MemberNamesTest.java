package io.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberNamesTest {
    private static String parsed(final String... names) {
        return MemberNames.parse(names).stream().map(NodeId::value).collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "shop, shop",
        "shop-[0-2], shop-0 shop-1 shop-2",
        "[8-11], 10 11 8 9",
        "n[08-10].example, n08.example n09.example n10.example",
        "r[1-2]-[0-1], r1-0 r1-1 r2-0 r2-1",
        "' shop-[3-3] ', shop-3"
    })
    void shouldStandForAllOfARange(final String name, final String members) {
        assertEquals(members, parsed(name));
    }

    @Test
    void shouldCountWhoIsNamedTwiceOnce() {
        assertEquals("a b", parsed("b", "a", "b"));
    }

    @ParameterizedTest
    @CsvSource({
        "shop-[0-2, range such as",
        "shop-[a-b], range such as",
        "shop-[], range such as",
        "shop-[x]-[0-1], range such as",
        "shop-[2-0], begins above its end",
        "shop-[0-999999999], more than 10000 members",
        "'', nodeId=''"
    })
    void shouldRefuseWhatNamesNobodyOrTooMany(final String name, final String fact) {
        final InvalidValueException error = assertThrows(InvalidValueException.class, () -> MemberNames.parse(name));
        assertTrue(error.getMessage().contains(fact), error.getMessage());
    }

    @Test
    void shouldRefuseNobody() {
        assertThrows(InvalidValueException.class, MemberNames::parse);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CN=a,O=shop | CN=a,O=shop               | CN=a,O=shop
            CN=a,O=shop | CN=a,O=shop CN=b,O=shop   | CN=a,O=shop CN=b,O=shop
            b           | CN=a,O=shop b             | CN=a,O=shop b
            eu,1        | eu,1                      | eu,1
            eu,1        | eu,[1-2] us,1             | eu,1 eu,2 us,1
            b           | b,eu\\,1                  | b eu,1
            a           | a,b,c                     | a b c
            id=1        | id=1,id=2                 | id=1 id=2
            x=1         | x=1,y=2                   | x=1 y=2
            """)
    void shouldTellIdsWithACommaFromLists(final String self, final String arguments, final String expected) {
        final String[] names = arguments.split(" ", -1);
        final GossiperBuilder builder =
                Gossiper.builder().members(names).voters(names).nodeId(self);
        builder.configuration();
        final Set<NodeId> ids =
                Stream.of(expected.split(" ", -1)).map(NodeId::of).collect(Collectors.toSet());
        assertEquals(ids, builder.operations().members());
        assertEquals(ids, builder.operations().voters());
        assertEquals(ids, NodeId.namedFor(NodeId.of(self), names));
    }

    @Test
    void shouldReadOtherNodesWhenOnlyTheOwnIdIsKnownToHaveAComma() {
        final NodeId self = NodeId.of("eu,9");
        assertEquals(Set.of(NodeId.of("eu,1"), NodeId.of("eu,2")), NodeId.namedFor(self, "eu,1", "eu,2"));
        assertEquals(NodeId.named("a", "b", "c"), NodeId.namedFor(self, "a,b,c"));
    }

    @Test
    void shouldSplitAVariableAtEachUnescapedComma() {
        final GossiperBuilder builder = Gossiper.builder()
                .configured(
                        Map.of("GOSSIP_NODE_ID", "eu,1", "GOSSIP_MEMBERS", "eu\\,1,b", "GOSSIP_VOTERS", "x=1,y=2"),
                        Map.of());
        builder.configuration();
        assertEquals(
                Set.of(NodeId.of("eu,1"), NodeId.of("b")), builder.operations().members());
        assertEquals(NodeId.named("x=1", "y=2"), builder.operations().voters());
    }

    @Test
    void shouldNameTheCommaWhenAListHidesThisNode() {
        final GossiperBuilder builder = Gossiper.node("CN=a,O=shop").members("CN=a,O=shop,CN=b,O=shop");
        final String message = assertThrows(InvalidValueException.class, builder::configuration)
                .getMessage();
        assertTrue(message.contains("a comma inside an id"), message);
    }

    @Test
    void shouldFindAListAmongSingleIdsAmbiguous() {
        final String[] names = {"b", "eu,1", "CN=a,O=shop", "us\\,1"};
        assertEquals(List.of("eu,1"), MemberNames.ambiguous(MemberNames.parse(names), names));
        assertEquals(List.of(), MemberNames.ambiguous(MemberNames.parse("a,b"), "a,b"));
    }
}

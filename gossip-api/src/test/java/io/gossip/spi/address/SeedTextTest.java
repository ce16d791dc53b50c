package io.gossip.spi.address;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.InvalidValueException;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeedTextTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        gossip                 | gossip:7946
        10.0.0.5               | 10.0.0.5:7946
        [10.0.0.5]:8000        | 10.0.0.5:8000
        fd00::5                | [fd00::5]:7946
        fd00::5:8000           | [fd00::5:8000]:7946
        shop-[0-2].gossip:8000 | shop-0.gossip:8000 shop-1.gossip:8000 shop-2.gossip:8000
        db[09-10]              | db09:7946 db10:7946
        [fd00::[1-2]]:1        | [fd00::1]:1 [fd00::2]:1
        localhost:[8000-8001]  | localhost:8000 localhost:8001
        """)
    void shouldExpandASeedToItsAddresses(final String seed, final String expected) {
        assertEquals(
                expected,
                String.join(
                        " ",
                        SeedText.addresses(seed).stream().map(Object::toString).toList()));
    }

    @Test
    void shouldRefuseALongChainOfRangesWithoutExpandingIt() {
        assertThrows(InvalidValueException.class, () -> SeedText.addresses("h" + "[1-1]".repeat(10_000)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a,b                    | a b
        a:1 ,,fd00::1,[::1]:2, | a:1 fd00::1 [::1]:2
        dns+a,dnssrv+_a._b.c,d | dns+a dnssrv+_a._b.c d
        file:/etc/a,b          | file:/etc/a,b
        a,own:x=1,y=2          | a own:x=1,y=2
        own:1,2                | own:1,2
        a:1,own:1,2            | a:1 own:1,2
        own+a:2379,b:2379      | own+a:2379,b:2379
        """)
    void shouldSplitAListButNotTheArgumentOfAScheme(final String list, final String expected) {
        assertEquals(expected, String.join(" ", SeedSchemes.split(list, Set.of("dns", "dnssrv", "file", "own"))));
    }

    @Test
    void shouldRecommendAValidSeedWhenGivenOnlyAPort() {
        final String message = assertThrows(InvalidValueException.class, () -> SeedText.addresses("7950"))
                .getMessage();
        final String example = message.replaceAll(".* as in ([^;]+);.*", "$1");
        assertEquals(7_950, SeedText.addresses(example).get(0).port());
    }
}

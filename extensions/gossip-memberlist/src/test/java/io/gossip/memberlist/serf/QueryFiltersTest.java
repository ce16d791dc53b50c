package io.gossip.memberlist.serf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.MsgPackWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueryFiltersTest {
    private static Bytes names(final String... names) {
        final MsgPackWriter out = new MsgPackWriter().type(0).list(names.length);
        for (final String name : names) {
            out.text(name);
        }
        return out.toBytes();
    }

    private static Bytes tag(final String tag, final String expression) {
        return new MsgPackWriter()
                .type(1)
                .map(2)
                .text("Tag")
                .text(tag)
                .text("Expr")
                .text(expression)
                .toBytes();
    }

    @ParameterizedTest
    @CsvSource({"role, ^web, true", "role, db, false", "role, (, false", "none, ^$, true", "role, eb-1, true"})
    void shouldAskWhoseTagFits(final String tag, final String expression, final boolean isAsked) {
        assertEquals(isAsked, QueryFilters.match(List.of(tag(tag, expression)), "a", Map.of("role", "web-1")));
    }

    @Test
    void shouldAskWhomAllFiltersFit() {
        final Map<String, String> tags = Map.of("role", "web");
        assertTrue(QueryFilters.match(List.of(), "a", tags));
        assertTrue(QueryFilters.match(List.of(names("b", "a"), tag("role", "web")), "a", tags));
        assertFalse(QueryFilters.match(List.of(names("b"), tag("role", "web")), "a", tags));
        assertFalse(QueryFilters.match(List.of(names("a"), tag("role", "db")), "a", tags));
    }

    /** This one would take longer than the universe has. */
    @Test
    void shouldGiveUpOnAnExpressionThatTakesForEver() {
        final Map<String, String> tags = Map.of("role", "a".repeat(60) + "b");
        assertFalse(QueryFilters.match(List.of(tag("role", "^(a|aa|a?)*$")), "a", tags));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ' ', textBlock = """
        web[[:digit:]] web1 webd
        web[[:^digit:]] webx web1
        web[^[:digit:]x] webd web1
        ^[[:upper:][:digit:]-]+$ A-1 a-1
        ^[[:word:]][[:^word:]]$ _- __
        ^[[:xdigit:]][[:ascii:]]$ fz gz
        [[:alnum:]][[:alpha:]][[:lower:]][[:punct:]][[:graph:]][[:print:]] 1Aa!!! 1AA!!!
        ^[^[:blank:][:cntrl:][:space:]]$ a aa
        ^[][:digit:]]+$ ]1 d
        ^[^][:digit:]]$ d ]
        [a][:digit:] ad a1
        \\[[:digit:]] [d] [1]
        \\Q[[:digit:]]\\E[[:digit:]] [[:digit:]]1 11
        ^[[a&&b]+$ [&a c
        """)
    void shouldReadCharacterClassesAsGoDoes(final String expression, final String matching, final String other) {
        final List<Bytes> filters = List.of(tag("role", expression));
        assertTrue(QueryFilters.match(filters, "a", Map.of("role", matching)));
        assertFalse(QueryFilters.match(filters, "a", Map.of("role", other)));
    }

    @ParameterizedTest
    @CsvSource({"[[:web:]]", "[[:alpha:]", "[", "[^", "web\\"})
    void shouldMatchNothingWhenTheExpressionIsMalformed(final String expression) {
        assertFalse(QueryFilters.match(List.of(tag("role", expression)), "a", Map.of("role", "web")));
    }
}

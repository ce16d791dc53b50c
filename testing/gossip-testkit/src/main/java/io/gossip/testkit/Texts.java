package io.gossip.testkit;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;

/** Texts for values of one's own, and what ids and keys are made of. */
public final class Texts {
    private static final int MAX_CHARACTERS = 20;

    private Texts() {}

    /**
     * Any well-formed text, many of them with what a codec trips over: nothing at all, line feeds, separators, quotes, control characters.
     *
     * @return texts of up to twenty characters, of any script
     */
    public static Arbitrary<String> any() {
        final Arbitrary<Integer> awkward = Arbitraries.of("\n\r\t ,;:=|/\\\"'%&{}[]()<>#\0\u001f\u0085\u2028"
                .codePoints()
                .boxed()
                .toList());
        return textOf(Arbitraries.oneOf(letters(), awkward, characters()), 0, MAX_CHARACTERS);
    }

    /** @return text without control characters, of at least one character */
    static Arbitrary<String> printable(final int maxCodePoints) {
        final Arbitrary<Integer> anywhere = characters().filter(c -> !Character.isISOControl(c));
        return textOf(Arbitraries.oneOf(letters(), anywhere), 1, maxCodePoints);
    }

    private static Arbitrary<Integer> letters() {
        return Arbitraries.integers().between('a', 'z');
    }

    private static Arbitrary<Integer> characters() {
        return Arbitraries.integers()
                .between(Character.MIN_CODE_POINT, Character.MAX_CODE_POINT)
                .filter(c -> c < Character.MIN_SURROGATE || c > Character.MAX_SURROGATE);
    }

    private static Arbitrary<String> textOf(final Arbitrary<Integer> characters, final int min, final int max) {
        return characters.list().ofMinSize(min).ofMaxSize(max).map(Texts::text);
    }

    private static String text(final List<Integer> points) {
        final StringBuilder text = new StringBuilder();
        points.forEach(text::appendCodePoint);
        return text.toString();
    }
}

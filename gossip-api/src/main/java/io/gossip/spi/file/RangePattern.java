package io.gossip.spi.file;

import io.gossip.InvalidValueException;
import io.gossip.spi.Arguments;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Expands the numeric ranges in a name: {@code shop-[0-2]} stands for three names. A leading zero pads, as in {@code [01-10]}. */
public final class RangePattern {
    private static final Pattern RANGE = Pattern.compile("\\[([0-9]{1,9})-([0-9]{1,9})]");

    private final int limit;
    private final String kind;
    private final String pattern;
    private final Set<String> names = new LinkedHashSet<>();

    private RangePattern(final String pattern, final int limit, final String kind) {
        this.pattern = Arguments.notNull(pattern, "pattern");
        this.limit = limit;
        this.kind = Arguments.notNull(kind, "kind");
    }

    /**
     * Returns the distinct names in order. Brackets that hold no range are kept.
     *
     * @param limit the greatest number of names, which bounds the memory that a mistyped range can use
     * @param kind what a name denotes, such as {@code member}, for error messages
     * @throws InvalidValueException if a range is descending or there are too many names
     */
    public static Set<String> expand(final String pattern, final int limit, final String kind) {
        final RangePattern expansion = new RangePattern(pattern, limit, kind);
        expansion.add(pattern);
        return expansion.names;
    }

    private void add(final String text) {
        final Matcher range = RANGE.matcher(text);
        if (!range.find()) {
            if (names.add(text) && names.size() > limit) {
                throw malformed("more than " + limit + " " + kind + "s");
            }
            return;
        }
        final int first = Integer.parseInt(range.group(1));
        final int last = Integer.parseInt(range.group(2));
        if (first > last) {
            throw malformed("the range begins above its end");
        }
        final String format =
                range.group(1).startsWith("0") ? "%0" + range.group(1).length() + "d" : "%d";
        for (int number = first; number <= last; number++) {
            add(text.substring(0, range.start())
                    + String.format(Locale.ROOT, format, number)
                    + text.substring(range.end()));
        }
    }

    private InvalidValueException malformed(final String fact) {
        return new InvalidValueException(fact + ", " + kind + "='" + SettingLog.shown(pattern) + "'");
    }
}

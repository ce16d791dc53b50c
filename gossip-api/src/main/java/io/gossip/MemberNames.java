package io.gossip;

import io.gossip.spi.Arguments;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names of members as they are declared: each a node id, a pattern such as {@code shop-[0-2]}, which stands for three, or a
 * comma-separated list of those.
 */
final class MemberNames {
    /** More than any cluster has, and not so many that a slip of the finger fills the memory. */
    static final int MAX_MEMBERS = 10_000;

    private static final Pattern RANGE = Pattern.compile("\\[([0-9]{1,9})-([0-9]{1,9})]");

    private MemberNames() {}

    /**
     * @return whom they name
     * @throws InvalidValueException when there is none, one is null or no node id, a bracket holds no range, or they stand for more
     *     than {@value #MAX_MEMBERS}
     */
    static Set<NodeId> parse(final String... names) {
        final Set<NodeId> members = new TreeSet<>();
        for (final String name : Arguments.notNull(names, "members")) {
            final String text = Arguments.notNull(name, "member");
            for (final String item : text.indexOf(',') < 0 ? List.of(text.strip()) : CommaList.split(text)) {
                expand(item, name, members);
            }
        }
        if (members.isEmpty()) {
            throw new InvalidValueException("must not be empty, members=[]");
        }
        return members;
    }

    private static void expand(final String text, final String name, final Set<NodeId> members) {
        final int bracket = text.indexOf('[');
        if (bracket < 0) {
            if (members.size() == MAX_MEMBERS) {
                throw malformed("more than " + MAX_MEMBERS + " members", name);
            }
            members.add(NodeId.of(text));
            return;
        }
        final Matcher range = RANGE.matcher(text);
        if (!range.find() || range.start() != bracket) {
            throw malformed("a bracket must hold a range such as [0-2]", name);
        }
        final int last = Integer.parseInt(range.group(2));
        int number = Integer.parseInt(range.group(1));
        if (number > last) {
            throw malformed("the range begins above its end", name);
        }
        // With leading zeros all are as long as the first: [01-10].
        final String format =
                range.group(1).startsWith("0") ? "%0" + range.group(1).length() + "d" : "%d";
        for (; number <= last; number++) {
            expand(
                    text.substring(0, bracket)
                            + String.format(Locale.ROOT, format, number)
                            + text.substring(range.end()),
                    name,
                    members);
        }
    }

    private static InvalidValueException malformed(final String fact, final String name) {
        return new InvalidValueException(fact + ", member='" + Checks.shown(name) + "'");
    }
}

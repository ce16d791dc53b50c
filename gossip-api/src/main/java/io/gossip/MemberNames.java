package io.gossip;

import io.gossip.spi.Arguments;
import io.gossip.spi.file.RangePattern;
import io.gossip.spi.file.TextFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Parses declared members. Each argument is a node id, a range pattern such as {@code shop-[0-2]}, or a comma-separated list of those.
 * A node id may itself contain commas; {@link NodeId#named} and {@link NodeId#namedFor} state how the two are told apart.
 */
final class MemberNames {
    /** Bounds the memory that a mistyped range can use. */
    static final int MAX_MEMBERS = 10_000;

    static final String COMMA_HINT = "pass each id as a separate argument, and write a comma inside an id as '\\,'";

    private static final String ESCAPED_COMMA = "\\,";

    /** Which arguments are split at their commas. */
    private enum Split {
        ALL,
        NONE,
        UNLESS_DISTINGUISHED_NAME
    }

    private MemberNames() {}

    /**
     * Returns the named ids.
     *
     * @throws InvalidValueException if there is none or more than {@value #MAX_MEMBERS}, or a name is null or malformed
     */
    static Set<NodeId> parse(final String... names) {
        return parse(names, Split.UNLESS_DISTINGUISHED_NAME);
    }

    /** As {@link #parse(String...)}, but uses the local node's id to decide whether commas separate ids. */
    static Set<NodeId> parseFor(final NodeId self, final String... names) {
        final Set<NodeId> usual = parse(names);
        if (usual.contains(self) || !hasComma(names)) {
            return usual;
        }
        if (self.value().indexOf(',') < 0) {
            final Set<NodeId> split = parse(names, Split.ALL);
            return split.contains(self) ? split : usual;
        }
        try {
            final Set<NodeId> whole = parse(names, Split.NONE);
            final boolean isEscaped = String.join(" ", names).contains(ESCAPED_COMMA);
            return whole.contains(self) || (names.length > 1 && !isEscaped) ? whole : usual;
        } catch (final InvalidValueException e) {
            // An argument is too long for one id, so it is a list.
            return usual;
        }
    }

    static boolean hasComma(final String... names) {
        return String.join("", names).indexOf(',') >= 0;
    }

    /** Splits a list at its unescaped commas. The items keep their escapes, and empty items are omitted. */
    static List<String> split(final String list) {
        final List<String> items = new ArrayList<>();
        for (final String part : list.split("(?<!\\\\),", -1)) {
            final String item = TextFile.strip(part);
            if (!item.isEmpty()) {
                items.add(item);
            }
        }
        return items;
    }

    /** Returns the arguments that were split although they stand among other arguments, so that each may be meant as one id. */
    static List<String> ambiguous(final Set<NodeId> parsed, final String... names) {
        final List<String> ambiguous = new ArrayList<>();
        for (final String name : names) {
            if (names.length > 1
                    && hasComma(name)
                    && split(name).size() > 1
                    && parsed.containsAll(parse(new String[] {name}, Split.ALL))) {
                ambiguous.add(name);
            }
        }
        return ambiguous;
    }

    private static Set<NodeId> parse(final String[] names, final Split split) {
        final Set<NodeId> members = new TreeSet<>();
        for (final String name : Arguments.notNull(names, "members")) {
            final String text = Arguments.notNull(name, "member").strip();
            if (split == Split.NONE || !hasComma(text) || (split != Split.ALL && isDistinguishedName(text))) {
                expand(text, name, members);
            } else {
                for (final String item : split(text)) {
                    expand(item.replace(ESCAPED_COMMA, ","), name, members);
                }
            }
        }
        if (members.isEmpty()) {
            throw new InvalidValueException("must not be empty, members=[]");
        }
        return members;
    }

    /** True for {@code CN=a,O=shop}. False for {@code id=1,id=2}, whose items all have the same attribute. */
    private static boolean isDistinguishedName(final String text) {
        final Set<String> attributes = new TreeSet<>();
        for (final String item : split(text)) {
            final int equals = item.indexOf('=');
            if (equals <= 0) {
                return false;
            }
            attributes.add(item.substring(0, equals));
        }
        return attributes.size() > 1;
    }

    private static void expand(final String text, final String name, final Set<NodeId> members) {
        for (final String id : RangePattern.expand(text, MAX_MEMBERS, "member")) {
            if (id.indexOf('[') >= 0) {
                throw malformed("a bracket must hold a range such as [0-2]", name);
            }
            if (members.size() == MAX_MEMBERS) {
                throw malformed("more than " + MAX_MEMBERS + " members", name);
            }
            members.add(NodeId.of(id));
        }
    }

    private static InvalidValueException malformed(final String fact, final String name) {
        return new InvalidValueException(fact + ", member='" + Checks.shown(name) + "'");
    }
}

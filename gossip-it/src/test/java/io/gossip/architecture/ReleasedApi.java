package io.gossip.architecture;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a release promised, in lines: heads at the margin, below each its members. Says which promise is broken, and for whom. */
final class ReleasedApi {
    private static final Pattern NAME = Pattern.compile("^(command|record|enum|sealed|interface|class) ([^(<:]+)");

    private final Map<String, Part> released = new LinkedHashMap<>();

    private record Part(ApiLine head, List<ApiLine> members) {}

    ReleasedApi(final Stream<String> lines) {
        final List<Part> parts = new ArrayList<>();
        lines.filter(line -> !line.startsWith("#")).forEach(line -> {
            if (line.startsWith(" ")) {
                parts.get(parts.size() - 1).members.add(ApiLine.parse(line));
            } else {
                parts.add(new Part(ApiLine.parse(line), new ArrayList<>()));
            }
        });
        parts.forEach(part -> released.put(nameOf(part.head), part));
    }

    private static String nameOf(final ApiLine head) {
        final Matcher name = NAME.matcher(head.text());
        if (!name.find()) {
            throw new IllegalArgumentException("neither a class nor a command, line='" + head + "'");
        }
        return name.group(2);
    }

    /** {@return the lines that promise what there is now} */
    static List<String> linesOf(final Collection<ApiPart> present) {
        return promised(present)
                .flatMap(part -> Stream.concat(
                        Stream.of(part.head().toString()), promisedMembers(part).map(member -> "  " + member)))
                .toList();
    }

    private static Stream<ApiPart> promised(final Collection<ApiPart> present) {
        return present.stream().filter(part -> !part.internals().contains(part.head()));
    }

    private static Stream<ApiLine> promisedMembers(final ApiPart part) {
        final Collection<ApiLine> internals = part.internals();
        return part.ownMembers().stream().filter(member -> !internals.contains(member));
    }

    /** {@return a line for each type, command, member or option that is neither released nor internal} */
    List<String> additions(final Collection<ApiPart> present) {
        final List<String> additions = new ArrayList<>();
        promised(present).forEach(now -> {
            final String name = nameOf(now.head());
            final Part part = released.get(name);
            if (part == null) {
                additions.add(now.head().toString());
            }
            final Set<String> known = part == null ? Set.of() : knownMembers(part);
            promisedMembers(now)
                    .filter(member -> !known.contains(member.text()))
                    .forEach(member -> additions.add(name + ": " + member));
        });
        return additions;
    }

    /** {@return what is not as promised, one a line; more than was promised is fine, where users need not know all there is} */
    List<String> faults(final Collection<ApiPart> present) {
        final Map<String, ApiPart> byName =
                present.stream().collect(Collectors.toMap(part -> nameOf(part.head()), Function.identity()));
        final List<String> faults = new ArrayList<>();
        released.forEach((name, part) -> {
            final ApiPart now = byName.get(name);
            if (now == null) {
                faults.add(part.head + "\n    is gone: whatever names it fails");
            } else {
                addFaults(part, now, faults);
            }
        });
        return faults;
    }

    private void addFaults(final Part part, final ApiPart now, final List<String> faults) {
        final String name = nameOf(part.head);
        if (!now.head().replaces(part.head)) {
            faults.add(part.head + "\n    is now: " + now.head() + "\n    " + consequence(part.head));
        }
        final Collection<ApiLine> members = now.members();
        for (final ApiLine member : part.members) {
            if (members.stream().noneMatch(present -> present.replaces(member))) {
                faults.add(name + ": " + member + "\n    is gone or not the same: what uses it fails");
            }
        }
        final Set<String> known = knownMembers(part);
        for (final ApiLine member : members) {
            if (member.isDemand() && !known.contains(member.text())) {
                faults.add(name + ": " + member + "\n    is new: what was written without it fails");
            }
        }
        for (final ApiLine internal : now.internals()) {
            if (internal.equals(now.head()) || known.contains(internal.text())) {
                faults.add(name + ": " + internal + "\n    is released, and must not be marked @Internal");
            }
        }
    }

    /** Of a class those of its supertypes, too. */
    private Set<String> knownMembers(final Part part) {
        return Stream.concat(
                        Stream.of(part),
                        part.members.stream()
                                .filter(member -> member.text().startsWith(PublicType.IS_A))
                                .map(member -> released.get(member.text().substring(PublicType.IS_A.length())))
                                .filter(Objects::nonNull))
                .flatMap(known -> known.members.stream())
                .map(ApiLine::text)
                .collect(Collectors.toSet());
    }

    private static String consequence(final ApiLine head) {
        return switch (head.text().substring(0, head.text().indexOf(' '))) {
            case "record" -> "calls of its constructor and patterns in programs do not fit it any more";
            case "enum", "sealed" -> "a switch in a program may meet one that it does not know";
            default -> "programs that create or extend it fail";
        };
    }
}

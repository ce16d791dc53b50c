package io.gossip.memberlist.swim;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** All members that are known, this one among them. */
final class SwimMemberTable {
    private final Map<String, SwimMember> members = new LinkedHashMap<>();
    private final RandomGenerator random;
    private final SwimMember self;
    private int present;
    private long changes;

    SwimMemberTable(final String self, final RandomGenerator random) {
        this.random = random;
        this.self = add(self);
    }

    SwimMember self() {
        return self;
    }

    /** @return the member, or null */
    SwimMember get(final String name) {
        return members.get(name);
    }

    SwimMember add(final String name) {
        final SwimMember member = new SwimMember(name);
        members.put(name, member);
        return member;
    }

    Collection<SwimMember> all() {
        return Collections.unmodifiableCollection(members.values());
    }

    int size() {
        return members.size();
    }

    /** @return how many are neither dead nor gone, this one among them */
    int present() {
        return present;
    }

    /** @return rises with whatever is held of members */
    long changes() {
        return changes;
    }

    /** After each change of a member: counts anew who is there. */
    void changed() {
        changes++;
        present = (int) members.values().stream()
                .filter(member -> !member.status().isGone())
                .count();
    }

    void removeIf(final Predicate<SwimMember> gone) {
        if (members.values().removeIf(member -> member != self && gone.test(member))) {
            changed();
        }
    }

    /** @return so many of the others, or fewer, in random order */
    List<SwimMember> choose(final int count, final Predicate<SwimMember> suitable) {
        final List<SwimMember> chosen = new ArrayList<>();
        for (final SwimMember member : members.values()) {
            if (member != self && suitable.test(member)) {
                chosen.add(member);
            }
        }
        final int size = Math.min(count, chosen.size());
        for (int i = 0; i < size; i++) {
            Collections.swap(chosen, i, i + random.nextInt(chosen.size() - i));
        }
        return chosen.subList(0, size);
    }
}

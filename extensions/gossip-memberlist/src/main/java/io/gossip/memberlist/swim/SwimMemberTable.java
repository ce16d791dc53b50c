package io.gossip.memberlist.swim;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Holds all known members by name, including this one. */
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

    /** Returns the member, or null if it is unknown. */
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

    /** Returns the number of alive and suspected members, including this one. */
    int present() {
        return present;
    }

    /** Returns a number that increases with every change of a member. */
    long changes() {
        return changes;
    }

    /** Records a change of a member, and recounts the present members. */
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

    /** Returns up to {@code count} random other members that match the predicate. */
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

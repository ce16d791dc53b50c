package io.gossip.core.monitoring.health;

import io.gossip.NodeAddress;
import io.gossip.core.membership.Member;
import java.util.ArrayList;
import java.util.List;

/** Formats up to three members or addresses, followed by the number omitted. Not thread-safe. */
final class AbbreviatedList {
    private static final int MAX_SHOWN = 3;

    private final List<String> names = new ArrayList<>();
    private final List<String> descriptions = new ArrayList<>();
    int count;

    void clear() {
        names.clear();
        descriptions.clear();
        count = 0;
    }

    void add(final Member member) {
        add(member.id().value(), member.id() + " at " + member.address());
    }

    void add(final NodeAddress address) {
        add(address.toString(), address.toString());
    }

    void add(final String name, final String shown) {
        if (count++ < MAX_SHOWN) {
            names.add(name);
            descriptions.add(shown);
        }
    }

    String subject() {
        return String.join(",", names);
    }

    @Override
    public String toString() {
        return String.join(", ", descriptions) + (count > MAX_SHOWN ? " and " + (count - MAX_SHOWN) + " more" : "");
    }
}

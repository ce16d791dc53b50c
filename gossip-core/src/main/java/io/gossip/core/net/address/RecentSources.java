package io.gossip.core.net.address;

import io.gossip.NodeAddress;
import java.util.ArrayList;
import java.util.List;

/** Collects distinct source addresses between two polls. Their number is bounded, because they can be forged. Not thread-safe. */
public final class RecentSources {
    private static final int CAPACITY = 16;

    private final List<NodeAddress> sources = new ArrayList<>();

    /** Creates an empty collection. */
    public RecentSources() {}

    /** Adds an address if there is room. */
    public void add(final NodeAddress source) {
        if (sources.size() < CAPACITY && !sources.contains(source)) {
            sources.add(source);
        }
    }

    /** Removes and returns the addresses. Does not allocate if there are none. */
    public List<NodeAddress> poll() {
        final List<NodeAddress> polled = sources.isEmpty() ? List.of() : List.copyOf(sources);
        sources.clear();
        return polled;
    }
}
